#!/usr/bin/env bash
# Publishes the native program, and runs the essential end-to-end tests with it.
# The last line is "N passed, N failed, N skipped".
set -uo pipefail
cd "$(dirname "$0")/.."
. tests/checks.sh

check "programs that the tests use" install_programs promtool=prometheus chromium=chromium || finish
check "native program" build_native || finish
start Exporter.EndToEnd run_tests Exporter.EndToEnd -class '*.EssentialTests'
count_tests Exporter.EndToEnd
finish
