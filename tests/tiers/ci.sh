# The formatting, a build with warnings as errors, and a sample of all tests.
# shellcheck shell=bash

# Check formatting in the background: projects are built one at a time, which leaves a core free.
start formatting check_format
start build "${short_lived[@]}" dotnet build Exporter.sln -c Release -v minimal
check "programs that the tests use" install_or_skip promtool=prometheus amtool=prometheus-alertmanager \
  groff=groff-base curl=curl /bin/kill=procps jsonnet=jsonnet jq=jq || finish
check "build, with warnings as errors" await build || finish
start Exporter.Scenarios run_busy_tests Exporter.Scenarios -maxThreads 1.5x # the largest share, or it ends last
start Exporter.Tests run_unit_tests Exporter.Tests
start Clustermgr.Tests run_unit_tests Clustermgr.Tests
# These processes mostly wait, so optimizing their code would take more CPU than it saves.
DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=4000 start Exporter.EndToEnd run_tests Exporter.EndToEnd
check "formatting" await formatting
count_tests Clustermgr.Tests Exporter.Tests Exporter.Scenarios Exporter.EndToEnd
slowest_classes
