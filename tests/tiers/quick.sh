# The formatting, a build with warnings as errors, and the unit tests.
# shellcheck shell=bash

start formatting check_format
for project in Exporter.Tests Clustermgr.Tests; do
  check "build of $project" "${short_lived[@]}" dotnet build tests/$project -c Release -v minimal || finish
  start $project run_unit_tests $project
done
check "formatting" await formatting
count_tests Clustermgr.Tests Exporter.Tests
slowest_classes
