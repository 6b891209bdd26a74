# Simulates a night on call: eight parallel incidents on simulated clusters, with the shipped rules and delays. The
# exporter, Prometheus or Alertmanager is restarted during each incident. Fails if a page is missing, late or false, or
# resolves too early or never. Stryker runs mutation tests of the library in the meantime.
#   tests/run-all.sh night disk    runs only the incidents whose name contains "disk"
# shellcheck shell=bash

# Runs Stryker on the library, and prints the share of mutants that the tests detected in each file.
mutation_tests() {
  local ended=0
  export DOTNET_INFO_WAIT_TIME=-1 # at the lowest priority, Stryker's limit of 10 s for "dotnet --info" is too short
  export STRYKER=true             # see Directory.Build.props
  export xUnit__stopOnFail=true     # one failing test detects a mutant, and Stryker would run all the others too
  export xUnit__maxParallelThreads=1
  (cd tests/Clustermgr.Tests && dotnet tool restore && "${short_lived[@]}" dotnet stryker --skip-version-check -O "$logs/mutants" --break-at 80) >"$logs/stryker.txt" 2>&1 || ended=$?
  grep -E 'Analysis/[^ ]+ +[^ ]+ +[0-9]|mutation score is' "$logs/stryker.txt" || tail -20 "$logs/stryker.txt"
  return $ended
}

check "programs that the tests use" install_programs prometheus=prometheus prometheus-alertmanager=prometheus-alertmanager || finish
# Use the native binary: JIT compilation in 56 exporters would take ten CPU minutes during the incidents.
check "native program" build_native || finish
export CLUSTERMGR_TEST_NIGHT=${1:-}
[ $# -gt 0 ] || start Stryker calculate mutation_tests
check "incidents" run_tests Exporter.EndToEnd -diagnostics
[ $# -gt 0 ] || check "mutation of the decisions about members, hosts, disks, writes and pages, with Stryker" await Stryker
