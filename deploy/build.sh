#!/usr/bin/env bash
# Builds the program as one file, which runs on Linux with glibc 2.17 or later.
#   deploy/build.sh [x64|arm64] [DIR]      the defaults are x64 and artifacts/clustermgr-exporter
# Run it on x64, with the .NET SDK 11 and micromamba. As root on Debian, it installs the compilers itself.
set -euo pipefail
machine=${1:-x64}
out=${2:+$(realpath -m "$2")}
cd "$(dirname "$0")/.."
out=${out:-$PWD/artifacts/clustermgr-exporter}
glibc=2.17

# Each tool is PROGRAM=DEBIAN_PACKAGES. LLVM has the objcopy that can strip the arm64 program.
case $machine in
  x64) package=sysroot_linux-64=$glibc=h0157908_18 target=x86_64 tools=(clang=clang) ;;
  arm64)
    package=sysroot_linux-aarch64=$glibc=h68829e0_18 target=aarch64
    tools=(clang=clang llvm-objcopy=llvm aarch64-linux-gnu-gcc=gcc-aarch64-linux-gnu)
    ;;
  *) echo "unknown machine: $machine; write x64 or arm64" >&2 && exit 2 ;;
esac

sysroot=$PWD/artifacts/sysroots/${package##*=}/$target-conda-linux-gnu/sysroot
if [ ! -d "$sysroot" ]; then
  if ! command -v micromamba >/dev/null; then
    echo "install micromamba and run again: it fetches glibc $glibc from conda-forge. Or build for systems as new as" \
      "this one: dotnet publish src/Exporter -c Release -r linux-$machine -o $out" >&2
    exit 1
  fi
  micromamba create -y -q --no-deps -p "${sysroot%/*/*}" -c conda-forge "$package" >/dev/null
fi

missing=()
for tool in "${tools[@]}"; do command -v "${tool%=*}" >/dev/null || missing+=("${tool#*=}"); done
if [ ${#missing[@]} -ne 0 ]; then
  if [ "$(id -u)" -ne 0 ] || ! command -v apt-get >/dev/null; then
    echo "run this as root on Debian, or install these packages yourself: ${missing[*]}" >&2
    exit 1
  fi
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "${missing[@]}" >/dev/null
fi

echo "compiling for linux-$machine; this takes about seven minutes on two cores"
# The build would reuse a program that was linked against another glibc.
rm -f "src/Exporter/bin/Release/net11.0/linux-$machine/native/clustermgr-exporter"
dotnet publish src/Exporter -c Release -r "linux-$machine" -o "$out" -p:SysRoot="$sysroot" -v quiet --nologo

needed=$(readelf --version-info "$out/clustermgr-exporter" | grep -oP 'GLIBC_\K[0-9.]+' | sort -V | tail -1)
if ! printf '%s\n' "$needed" $glibc | sort -C -V; then
  echo "the program needs glibc $needed instead of $glibc; see: objdump -T $out/clustermgr-exporter" >&2
  exit 1
fi
echo "built $out/clustermgr-exporter"
