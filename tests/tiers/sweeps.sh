#!/usr/bin/env bash
# Plays all cases of the tests of which tests/run-all.sh plays a sample. tests/release.sh includes them.
# The last line is "N passed, N failed, N skipped"; the exit code is 0 only if nothing failed and something ran.
set -uo pipefail
cd "$(dirname "$0")/.."
. tests/checks.sh
export SWEEP=1

check "programs that the tests use" install_programs promtool=prometheus amtool=prometheus-alertmanager \
  chromium=chromium groff=groff-base curl=curl /bin/kill=procps zsh=zsh fish=fish node=nodejs npm=npm || finish
check "npm packages that the tests use" install_npm_packages tests/web || finish
check "build" "${short_lived[@]}" dotnet build Exporter.sln -c Release -p:RunAnalyzers=false -v minimal || finish
start Exporter.EndToEnd run_tests Exporter.EndToEnd \
  -class '*.DoctorTests' -class '*.LastHopTests' -class '*.Essential*' -class '*.UpgradeTests' \
  -class '*.OnCallTests' -class '*.ShardTests'
start Clustermgr.Tests calculate run_tests Clustermgr.Tests
start Exporter.Tests calculate run_long_tests
count_tests Exporter.EndToEnd
count_tests Clustermgr.Tests
count_tests Exporter.Tests
slowest_classes
finish
