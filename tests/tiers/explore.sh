# Runs randomly generated incidents on all cores, and checks invariants that must hold in every incident. Prints each
# violation once, with its shortest reproduction as a line for tests/Exporter.Scenarios/Alerts/incidents.txt. Also
# prints how often the remediation in a page restored service for clients.
#   tests/run-all.sh explore 2              runs new incidents for two hours; default: 0.5
#   EXPLORE=100 tests/run-all.sh explore    replays incident 100 with a timeline of its alerts; 100-200 replays a range
# shellcheck shell=bash

if [[ ! ${1:-0} =~ ^[0-9]*\.?[0-9]+$ ]]; then
  echo "$1 is not a number of hours; for example: tests/run-all.sh explore 0.5" >&2
  exit 2
fi
export EXPLORE=${EXPLORE:-${1:-0.5}h}

# Run a copy of the test binaries, so that a build in the meantime does not disturb the run. Each class plays
# for the whole time, so all must start at once.
play_copy() {
  local copy=tests/Exporter.Scenarios/bin/explored
  rm -rf "$copy" && cp -r tests/Exporter.Scenarios/bin/Release/net11.0 "$copy" &&
    DOTNET_GCgen0size=0x4000000 nice dotnet "$copy/Exporter.Scenarios.dll" -noColor -maxThreads unlimited
}

check "build" "${short_lived[@]}" dotnet build tests/Exporter.Scenarios -c Release -v quiet || finish
check "incidents that nobody wrote down" play_copy ||
  failures+=("Each failure above names its seed. To replay one: EXPLORE=SEED tests/run-all.sh explore")
