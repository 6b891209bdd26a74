# The long checks: packages, the Helm chart, all end-to-end tests with the native program,
# the sweeps, dashboards, faulty rules, promtool on incidents of every alert, and benchmarks.
# shellcheck shell=bash

pages=$logs/pages
mkdir "$pages"

lock_files() {
  CI=true dotnet restore Exporter.sln -v quiet && return
  echo "update them: dotnet restore Exporter.sln --force-evaluate"
  return 1
}

# Runs the Dockerfile's RUN commands unchanged on this machine, which publishes the native program.
run_dockerfile_commands() {
  local command
  rm -rf artifacts/clustermgr-exporter # an earlier publish with other settings may have left files
  while IFS= read -r command; do
    echo "+ $command"
    case $command in apt-get*) [ "$(id -u)" -eq 0 ] || { echo "not root: left out"; continue; } ;; esac
    "${short_lived[@]}" bash -c "$command" || return 1
  done < <(sed -n 's/^RUN //p' Dockerfile)
}

promtool_accepts_every_page() {
  local made refused
  made=$(find "$pages" -name '*.txt' | wc -l)
  echo "$made pages"
  [ "$made" -gt 0 ] || return 1 # the tests must have written metrics pages, or this check proves nothing
  refused=$(find "$pages" -name '*.txt' -print0 \
    | xargs -0 -r -P 2 -I {} sh -c 'promtool check metrics < {} > {}.said 2>&1 && [ ! -s {}.said ] || { echo {}; head -3 {}.said; }')
  [ -z "$refused" ] || { echo "$refused" | head -40; return 1; }
}

# Benchmarks the native program, and compares its sizes and speed ratios with the recorded bounds.
performance_gate() {
  EXPORTER=$PWD/artifacts/clustermgr-exporter/clustermgr-exporter tests/Exporter.Benchmarks/run.sh check --quick
}

check "programs that the tests use" install_programs \
  promtool=prometheus amtool=prometheus-alertmanager chromium=chromium curl=curl zsh=zsh fish=fish \
  groff=groff-base qemu-aarch64=qemu-user lintian=lintian debootstrap=debootstrap \
  systemd-analyze=systemd wrk=wrk vmalert=victoria-metrics jsonnet=jsonnet jq=jq || finish
check "npm packages that the tests use" install_npm_packages tests/web tests/manifests tests/dashboards-drawn || finish
check "Helm and the Kubernetes API server" install_kubernetes_tools || finish
check "lock files of the packages" lock_files
check "build, with warnings as errors" "${short_lived[@]}" dotnet build Exporter.sln -c Release -v minimal || finish
# The build above has run the analyzers, so later builds of the same sources can skip them.
export RunAnalyzers=false
check "the last release" build_last_release
# The simulated incidents take the longest. At the lowest priority, they use the cores whenever another check waits.
CLUSTERMGR_TEST_PAGES=$pages start_scenario_sweeps
check "every command of the Dockerfile" run_dockerfile_commands || finish
check "the program of a release" "${short_lived[@]}" deploy/build.sh || finish

check "units of systemd" tests/packaging/systemd.sh
check "manifests of Kubernetes, by the published schemas" node tests/manifests/check.mjs
check "Helm chart: linted, installed, upgraded, uninstalled" env -u EXPORTER tests/packaging/helm.sh
check "Debian package: installed, started, upgraded, purged" tests/packaging/deb.sh
check "Debian package: the same on Debian 11" tests/packaging/deb.sh bullseye
check "the program with glibc 2.17" tests/packaging/old-glibc.sh
check "release: archives, packages, tool, list of parts, made twice" "${short_lived[@]}" tests/packaging/release.sh
# CLUSTERMGR_TEST_SHIPPED makes the end-to-end tests fail unless they run the native program.
CLUSTERMGR_TEST_SHIPPED=1 start Exporter.EndToEnd run_tests Exporter.EndToEnd
start dashboards node tests/dashboards-drawn/draw.mjs
CLUSTERMGR_TEST_PAGES=$pages start_unit_sweeps
count_tests Clustermgr.Tests Exporter.Tests Exporter.Scenarios
check "dashboards, drawn by Grafana's components" await dashboards
check "promtool accepts the pages that tests made" promtool_accepts_every_page
count_tests Exporter.EndToEnd
check "performance, beside what was recorded" performance_gate
slowest_classes
