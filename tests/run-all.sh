#!/usr/bin/env bash
# Is this change good? Installs what the tests need, builds with warnings as errors, and runs the tests.
#   tests/run-all.sh         as CI does; about 5 minutes on two quiet cores, 6 from a fresh clone
#   tests/run-all.sh quick   formatting, build, and unit tests without those that play incidents: while you work
# The last line is "N passed, N failed, N skipped"; the exit code is 0 only if nothing failed and something ran.
# tests/release.sh holds the rest: packages, dashboards, the native program, benchmarks.
set -uo pipefail
cd "$(dirname "$0")/.."

kind=${1:-all}
case $kind in
  all | quick) ;;
  *)
    echo "unknown: $1; run tests/run-all.sh, or tests/run-all.sh quick while you work" >&2
    exit 2
    ;;
esac
. tests/checks.sh

# The analyzer for native code takes a third of the build. tests/release.sh runs it, and builds the native program.
export EnableAotAnalyzer=false EnableTrimAnalyzer=false EnableSingleFileAnalyzer=false

# One project is built after the other, which leaves a processor free.
start formatting check_format
if [ "$kind" = quick ]; then
  check "build, with warnings as errors" "${short_lived[@]}" dotnet build tests/Exporter.Tests -c Release -v minimal || finish
  check "build of the library's tests" "${short_lived[@]}" dotnet build tests/Clustermgr.Tests -c Release -v minimal || finish
  DOTNET_TieredPGO=0 start Clustermgr.Tests run_tests Clustermgr.Tests
  start Exporter.Tests run_tests Exporter.Tests -trait- Run=release -namespace- ClustermgrExporter.Tests.Alerts
else
  start build "${short_lived[@]}" dotnet build Exporter.sln -c Release -v minimal
  check "programs that the tests use" install_programs promtool=prometheus amtool=prometheus-alertmanager chromium=chromium || finish
  check "build, with warnings as errors" await build || finish
  DOTNET_TieredPGO=0 start Clustermgr.Tests run_tests Clustermgr.Tests
  start Exporter.Tests run_long_tests -trait- Run=release
  DOTNET_TieredPGO=0 start Exporter.EndToEnd run_tests Exporter.EndToEnd -trait Run=always
fi
check "formatting" await formatting
count_tests Clustermgr.Tests
count_tests Exporter.Tests
[ "$kind" = quick ] || count_tests Exporter.EndToEnd
slowest_tests
finish
