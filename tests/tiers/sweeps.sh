# Plays all cases of the tests of which CI plays a sample. The release tier includes them.
# shellcheck shell=bash

check "programs that the tests use" install_programs promtool=prometheus amtool=prometheus-alertmanager \
  chromium=chromium groff=groff-base curl=curl /bin/kill=procps zsh=zsh fish=fish \
  jsonnet=jsonnet jq=jq || finish
check "npm packages that the tests use" install_npm_packages tests/web || finish
check "build" "${short_lived[@]}" dotnet build Exporter.sln -c Release -p:RunAnalyzers=false -v minimal || finish
check "the last release" build_last_release
start Exporter.EndToEnd run_tests Exporter.EndToEnd
start_unit_sweeps
start_scenario_sweeps
count_tests Exporter.EndToEnd Clustermgr.Tests Exporter.Tests Exporter.Scenarios
slowest_classes
