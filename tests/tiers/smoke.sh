# Publishes the native program, and runs the essential end-to-end tests with it.
# shellcheck shell=bash

check "programs that the tests use" install_programs promtool=prometheus chromium=chromium || finish
check "native program" build_native || finish
start Exporter.EndToEnd run_tests Exporter.EndToEnd -class '*.EssentialTests'
count_tests Exporter.EndToEnd
