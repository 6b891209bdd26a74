#!/usr/bin/env bash
# Runs randomly generated incidents on all cores, and checks invariants that must hold in every incident. Prints each
# violation once, with its shortest reproduction as a line for tests/Exporter.Scenarios/Alerts/incidents.txt. Also prints
# how often the remediation in a page restored service for clients.
#   tests/explore.sh HOURS            runs new incidents for this many hours, such as 0.5
#   EXPLORE=100 tests/explore.sh      replays incident 100 with a timeline of its alerts; 100-200 replays a range
set -uo pipefail
cd "$(dirname "$0")/.."
. tests/checks.sh

if [ $# -eq 1 ] && [[ $1 =~ ^[0-9]*\.?[0-9]+$ ]]; then
  export EXPLORE=${1}h
elif [ $# -ne 0 ] || [ -z "${EXPLORE:-}" ]; then
  echo "for how many hours? tests/explore.sh 0.5" >&2
  exit 2
fi

# Run a copy of the test binaries, so that a build in the meantime does not disturb the run. Each class plays
# for the whole time, so all must start at once.
play_copy() {
  local copy=tests/Exporter.Tests/bin/explored
  rm -rf "$copy" && cp -r tests/Exporter.Tests/bin/Release/net10.0 "$copy" &&
    DOTNET_GCgen0size=0x4000000 nice dotnet "$copy/Exporter.Tests.dll" -noColor -maxThreads unlimited \
      -trait Seeds=EXPLORE
}

check "build" "${short_lived[@]}" dotnet build tests/Exporter.Tests -c Release -v quiet || finish
check "incidents that nobody wrote down" play_copy ||
  failures+=("Each failure above names its seed. To replay one: EXPLORE=SEED tests/explore.sh")
finish
