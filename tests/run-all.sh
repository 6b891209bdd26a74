#!/usr/bin/env bash
# Checks a change: installs what the tests need, builds with warnings as errors, and runs the tests.
#   tests/run-all.sh         what CI runs; 6 to 8 minutes from a fresh clone, on two idle cores
#   tests/run-all.sh quick   for use during development: formatting, build, and unit tests except incident simulations
# The last line is "N passed, N failed, N skipped". The exit code is 0 only if tests ran and none failed.
# tests/release.sh runs the remaining checks: the sweeps, packages, dashboards, the native binary and benchmarks.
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

# A minimal system lacks what the SDK needs to restore packages, and what the check of the formatting needs.
if can_install; then
  (install_programs openssl=openssl update-ca-certificates=ca-certificates git=git) || exit
fi

# Check formatting in the background: projects are built one at a time, which leaves a core free.
start formatting check_format
if [ "$kind" = quick ]; then
  check "build, with warnings as errors" "${short_lived[@]}" dotnet build tests/Exporter.Tests -c Release -v minimal || finish
  check "build of the library's tests" "${short_lived[@]}" dotnet build tests/Clustermgr.Tests -c Release -v minimal || finish
  DOTNET_TieredPGO=0 start Clustermgr.Tests run_tests Clustermgr.Tests
  start Exporter.Tests run_tests Exporter.Tests -trait- Run=release -namespace- ClustermgrExporter.Tests.Alerts
else
  start build "${short_lived[@]}" dotnet build Exporter.sln -c Release -v minimal
  check "programs that the tests use" install_or_skip promtool=prometheus amtool=prometheus-alertmanager \
    groff=groff-base curl=curl /bin/kill=procps || finish
  check "build, with warnings as errors" await build || finish
  DOTNET_TieredPGO=0 start Clustermgr.Tests run_tests Clustermgr.Tests
  start Exporter.Tests run_long_tests -trait- Run=release
  # These processes mostly wait, so optimizing their code would take more CPU than it saves.
  DOTNET_TC_CallCountThreshold=4000 DOTNET_TieredPGO=0 start Exporter.EndToEnd run_tests Exporter.EndToEnd -trait Run=always
fi
check "formatting" await formatting
count_tests Clustermgr.Tests
count_tests Exporter.Tests
[ "$kind" = quick ] || count_tests Exporter.EndToEnd
slowest_classes
finish
