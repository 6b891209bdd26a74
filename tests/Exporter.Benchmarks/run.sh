#!/usr/bin/env bash
# Runs the exporter's benchmarks. docs/performance.md explains the results.
#   run.sh [request|parse|render|scrape|serve|concurrent|poll|linear|start|scan|find|report|all] [--quick] [--beside]
#   run.sh scale [--quick]
#   run.sh check [--quick] [--record]
#   run.sh site
#   EXPORTER_BESIDE=PROGRAM run.sh versus|concurrent
#   run.sh fleet [CLUSTERS]
# scale: measures 10,000 clusters in two shards, most without sockets, and a Prometheus that scrapes them.
# site: measures the exporter and a Prometheus with the shipped rules for 1, 300 and 1,000 clusters.
# versus: compares the CPU time of this build and of another release, which poll 300 clusters at the same time.
# concurrent: measures five large scrapes at once. With EXPORTER_BESIDE, the two programs take turns.
# check: compares measurements with bounds.json, and fails on a regression; --record updates bounds.json instead.
# fleet: simulates 500 clusters until interrupted, for profiling an exporter that you start separately.
# --beside: also measures a ReadyToRun build, alternating with the native release build.
set -euo pipefail
cd "$(dirname "$0")/../.."

verb=${1:-all} beside=no
for argument in "$@"; do [ "$argument" = --beside ] && beside=yes; done
case $verb in
  request | parse | render | scrape | serve | concurrent | poll | linear | start | scan | find | report | site | scale | versus | check | fleet | all) ;;
  *)
    sed -n 's/^#   /usage: /p' "$0" >&2
    exit 2
    ;;
esac

# Installs the HTTP load generator wrk if it is missing.
install_programs() {
  local missing=()
  command -v wrk >/dev/null || missing+=(wrk)
  [ ${#missing[@]} -eq 0 ] && return
  if [ "$(id -u)" -ne 0 ] || ! command -v apt-get >/dev/null; then
    echo "install these programs and run again: ${missing[*]} (on Debian, as root: apt-get install ${missing[*]})" >&2
    return 1
  fi
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "${missing[@]}" >/dev/null
}

dotnet build tests/Exporter.Benchmarks -c Release -v quiet --nologo
case $verb in
  serve | concurrent | poll | linear | start | scan | find | site | versus | check | all)
    case $verb in serve | all) install_programs ;; esac
    # Publish the exporter as the Dockerfile does, unless EXPORTER already names a published binary.
    if [ -z "${EXPORTER:-}" ]; then
      dotnet publish src/Exporter -c Release -r linux-x64 -o artifacts/benchmarked -v quiet --nologo
      export EXPORTER=$PWD/artifacts/benchmarked/clustermgr-exporter
    fi
    export BOUNDS=$PWD/tests/Exporter.Benchmarks/bounds.json
    if [ "$beside" = yes ]; then
      # Use a separate artifacts directory, since the intermediate files differ from those of the native build.
      dotnet publish src/Exporter -c Release -r linux-x64 -o artifacts/ready-to-run/out -v quiet --nologo --self-contained \
        -p:PublishAot=false -p:PublishReadyToRun=true -p:PublishTrimmed=true -p:TieredPGO=false -p:SuppressTrimAnalysisWarnings=true \
        -p:TreatWarningsAsErrors=false -p:NuGetLockFilePath=obj/ready-to-run.lock.json -p:UseArtifactsOutput=true -p:ArtifactsPath="$PWD/artifacts/ready-to-run/build"
      export EXPORTER_BESIDE=$PWD/artifacts/ready-to-run/out/clustermgr-exporter
    fi
    ;;
esac

# Raise the descriptor limit: 1,000 clusters need about 10,000 connections, with both ends on this machine.
ulimit -n "$(ulimit -Hn)"
exec dotnet tests/Exporter.Benchmarks/bin/Release/net11.0/Exporter.Benchmarks.dll "$@"
