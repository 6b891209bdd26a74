#!/usr/bin/env bash
# A night on call: eight incidents side by side on simulated clusters, with the shipped rules and waits. The exporter,
# Prometheus and Alertmanager are restarted in the middle of them. Fails for a page that is missing, late or false, and for
# one that resolves too early or never. About 20 minutes, in whose waits Stryker mutates the library.
#   tests/night.sh [WORD]    WORD plays only the incidents whose name has it, such as disk
# The last line is "N passed, N failed, N skipped".
set -uo pipefail
cd "$(dirname "$0")/.."
. tests/checks.sh

# A fault put into the code must fail some test of the library: the share of faults that did, by file.
mutation_tests() {
  local ended=0
  (cd tests/Clustermgr.Tests && dotnet tool restore && "${short_lived[@]}" dotnet stryker --skip-version-check -O "$logs/mutants" --break-at 80) >"$logs/stryker.txt" 2>&1 || ended=$?
  grep -E '^. Analysis/|mutation score' "$logs/stryker.txt" || tail -20 "$logs/stryker.txt"
  return $ended
}

check "programs that the tests use" install_programs prometheus=prometheus prometheus-alertmanager=prometheus-alertmanager \
  clang=clang /usr/include/zlib.h=zlib1g-dev || finish
check "build" "${short_lived[@]}" dotnet build tests/Exporter.EndToEnd -c Release -p:RunAnalyzers=false -v minimal || finish
# Compiling 56 exporters just in time would take ten minutes of a processor, in the middle of the incidents.
check "native program" "${short_lived[@]}" dotnet publish src/Exporter -c Release -r linux-x64 -o artifacts/clustermgr-exporter \
  -p:RunAnalyzers=false -v quiet || finish
export CLUSTERMGR_TEST_SHIPPED=1 CLUSTERMGR_TEST_NIGHT=${1:-}
[ $# -gt 0 ] || start Stryker calculate mutation_tests
check "incidents" run_tests Exporter.EndToEnd -trait Run=night -diagnostics
[ $# -gt 0 ] || check "mutation of who leads, who votes and who can write, with Stryker" await Stryker
finish
