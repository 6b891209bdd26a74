#!/usr/bin/env bash
# Installs the Debian packages that deploy/release.sh needs besides the .NET SDK. Needs root if one is missing.
set -euo pipefail

# llvm has the objcopy that can strip the arm64 program.
missing=()
for package in ca-certificates clang llvm zlib1g-dev gcc-aarch64-linux-gnu libc6-dev-arm64-cross; do
  [ "$(dpkg-query -W -f '${db:Status-Status}' $package 2>/dev/null)" = installed ] || missing+=("$package")
done
[ ${#missing[@]} -ne 0 ] || exit 0
if [ "$(id -u)" -ne 0 ] || ! command -v apt-get >/dev/null; then
  echo "run this as root on Debian, or install these packages yourself: ${missing[*]}" >&2
  exit 1
fi
apt-get update -qq
DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "${missing[@]}"
