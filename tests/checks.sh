# Sourced by the scripts of this directory: runs checks, some of them in the background, and counts what passed.
# shellcheck shell=bash

passed=0 failed=0 skipped=0
failures=() # messages that are repeated at the end
jobs=()     # names of what was started in the background
groups=()   # their process groups
logs=$(mktemp -d)

# A command prefix for compilers. They run for only seconds, and the .NET runtime's profiling for later optimization would
# take a third of that time. Only their hottest methods are worth optimizing, and those at once.
short_lived=(env DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 DOTNET_GCgen0size=0x4000000
  DOTNET_TC_CallCountThreshold=400 DOTNET_TC_CallCountingDelayMs=0)

# nohup ignores SIGHUP, and a script's background jobs ignore SIGINT and SIGQUIT. Child processes inherit that, so a test
# could not signal an exporter to reload or exit. This command prefix restores the default handlers; it needs GNU env.
as_in_a_terminal=()
env --default-signal=HUP,INT,QUIT true 2>/dev/null && as_in_a_terminal=(env --default-signal=HUP,INT,QUIT)

# Kills the background jobs and their children when the script exits or is interrupted.
clean_up() {
  local group
  for group in "${groups[@]}"; do kill -TERM -- "-$group" 2>/dev/null; done
  for group in "${groups[@]}"; do
    for _ in 1 2 3 4 5 6 7 8 9 10; do kill -0 -- "-$group" 2>/dev/null || break; sleep 0.2; done
    kill -KILL -- "-$group" 2>/dev/null
  done
  rm -rf "$logs"
}
trap clean_up EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

clock() { printf '%d:%02d' $((SECONDS / 60)) $((SECONDS % 60)); }
say() { printf '\n== %s (after %s)\n' "$*" "$(clock)"; }

# Repeats the failures at the end of the log, prints the counts, and exits.
finish() {
  if [ ${#failures[@]} -ne 0 ]; then
    say "what failed"
    printf '%s\n' "${failures[@]}"
  fi
  say "done"
  printf '\n%d passed, %d failed, %d skipped\n' "$passed" "$failed" "$skipped"
  [ "$failed" -eq 0 ] && [ "$passed" -gt 0 ]
  exit
}

# Runs a command and counts it as one test. A command that skips itself prints the reason and exits with 77.
#   check NAME COMMAND…
check() {
  local name=$1 ended=0
  shift
  say "$name"
  "$@" || ended=$?
  case $ended in
    0) passed=$((passed + 1)) ;;
    77) skipped=$((skipped + 1)) ;;
    *)
      failed=$((failed + 1))
      failures+=("$name (see its heading above)")
      printf 'FAILED: %s\n' "$name"
      return 1
      ;;
  esac
}

# Starts a command in the background, in a separate process group, so that clean_up can kill its children too.
#   start NAME COMMAND…
start() {
  local name=$1
  shift
  rm -f "$logs/$name.ended"
  set -m
  (
    ended=0
    "$@" >"$logs/$name" 2>&1 </dev/null || ended=$? # a background group that reads the terminal would be stopped
    echo $ended >"$logs/$name.ended"
  ) &
  set +m
  groups+=($!)
  jobs+=("$name")
}

# Waits for a background command, shows its output, and returns its exit code. Lists the running jobs every 30 s.
await() {
  local name=$1 waited=0 job running
  until [ -e "$logs/$name.ended" ]; do
    sleep 0.2
    [ $((++waited % 150)) -eq 0 ] || continue
    running=
    for job in "${jobs[@]}"; do [ -e "$logs/$job.ended" ] || running+=" $job"; done
    printf -- '-- after %s; still running:%s\n' "$(clock)" "$running"
  done
  cat "$logs/$name"
  return "$(cat "$logs/$name.ended")"
}

# Runs a CPU-bound command at the lowest priority, so that it does not delay tests that have deadlines.
calculate() (
  renice -n 19 "$BASHPID" >/dev/null
  "$@"
)

can_install() { [ "$(id -u)" -eq 0 ] && command -v apt-get >/dev/null; }

# Installs the Debian package of each missing program or file. It leaves no new service running or enabled.
#   install_programs PROGRAM_OR_FILE=PACKAGE…
install_programs() {
  local missing=() entry
  export CLUSTERMGR_TEST_PROGRAMS=required # from now on, a test that lacks a program fails instead of skipping
  for entry in "$@"; do
    command -v "${entry%%=*}" >/dev/null || [ -e "${entry%%=*}" ] || missing+=("${entry#*=}")
  done
  [ ${#missing[@]} -eq 0 ] && return
  if ! can_install; then
    echo "install these packages and run again: ${missing[*]} (on Debian, as root: apt-get install ${missing[*]})" >&2
    return 1
  fi
  apt-get update -qq && without_new_services apt-get install -qq --no-install-recommends "${missing[@]}" >/dev/null
}

# Debian starts and enables the services of the packages that it installs, but the tests start their own processes.
#   without_new_services COMMAND…
without_new_services() (
  local policy=/usr/sbin/policy-rc.d before unit ended=0
  if [ ! -e $policy ]; then
    trap "rm -f $policy" EXIT
    printf '#!/bin/sh\nexit 101\n' >$policy && chmod +x $policy
  fi
  before=$(list_enabled_services)
  DEBIAN_FRONTEND=noninteractive "$@" || ended=$?
  for unit in $(comm -13 <(echo "$before") <(list_enabled_services)); do
    rm "/etc/systemd/system/multi-user.target.wants/$unit"
    [ ! -d /run/systemd/system ] || systemctl disable --now "$unit"
  done
  return $ended
)

list_enabled_services() { ls /etc/systemd/system/multi-user.target.wants 2>/dev/null; }

# Like install_programs. But without root or apt, and outside CI, the tests that lack a program are skipped.
install_or_skip() {
  install_programs "$@" && return
  if can_install || [ -n "${CI:-}" ]; then return 1; fi
  unset CLUSTERMGR_TEST_PROGRAMS
  echo "the tests that need these packages are skipped"
  return 77
}

# Puts Node.js 26 or later on PATH. Debian's is too old, so it is installed from conda-forge into artifacts.
install_node() {
  local prefix=$PWD/artifacts/node
  PATH=$prefix/bin:$PATH
  node -e 'process.exitCode = parseInt(process.versions.node) < 26 ? 1 : 0' 2>/dev/null && return
  if ! command -v micromamba >/dev/null; then
    echo "these tests need Node.js 26 or later. Put it on PATH, or install micromamba and run again" >&2
    return 1
  fi
  micromamba create -y -q -p "$prefix" -c conda-forge nodejs=26 && hash -r
}

# Installs Node.js, and the npm packages of each directory, unless they are newer than its lock file.
#   install_npm_packages DIRECTORY…
install_npm_packages() {
  local folder
  install_node || return
  for folder in "$@"; do
    [ "$folder/node_modules/.package-lock.json" -nt "$folder/package-lock.json" ] && continue
    npm ci --prefix "$folder" --ignore-scripts --no-audit --no-fund --loglevel=error && touch "$folder/node_modules/.package-lock.json" || return
  done
}

# Puts helm, kubectl, kube-apiserver and etcd on PATH. If one is missing, all are installed from conda-forge into artifacts.
install_kubernetes_tools() {
  local prefix=$PWD/artifacts/kubernetes-tools
  PATH=$prefix/bin:$PATH
  hash helm kubectl kube-apiserver etcd 2>/dev/null && return
  if ! command -v micromamba >/dev/null; then
    echo "the tests of the Helm chart need helm, kubectl, kube-apiserver and etcd. Put them on PATH, or install" \
      "micromamba and run again: it then installs them from conda-forge into artifacts/kubernetes-tools" >&2
    return 1
  fi
  micromamba create -y -q -p "$prefix" -c conda-forge kubernetes-helm=4 kubernetes-client=1.34 kubernetes-server=1.34 etcd
}

# Builds the end-to-end tests and the native program, which these tests must then use.
build_native() {
  export CLUSTERMGR_TEST_SHIPPED=1
  install_programs clang=clang /usr/include/zlib.h=zlib1g-dev &&
    "${short_lived[@]}" dotnet build tests/Exporter.EndToEnd -c Release -p:RunAnalyzers=false -v minimal &&
    "${short_lived[@]}" dotnet publish src/Exporter -c Release -r linux-x64 -o artifacts/clustermgr-exporter -v quiet
}

# Builds the newest release that is recorded in Released, and names it in RELEASED, unless that names programs already.
# It may target an older .NET, so it is built and run with the current one.
build_last_release() {
  local commit
  [ -z "${RELEASED:-}" ] || return 0
  commit=$(git log -1 --diff-filter=A --format=%H -- 'tests/Exporter.Tests/Released/*/flags.txt')
  if [ -z "$commit" ] || [ "$(git rev-parse --is-shallow-repository)" = true ]; then
    echo "the last release is not in this clone; fetch it: git fetch --unshallow"
    return 77
  fi
  mkdir "$logs/released" && git archive "$commit" | tar -x -C "$logs/released" --exclude=global.json &&
    "${short_lived[@]}" dotnet build "$logs/released/src/Exporter" -c Release -p:RunAnalyzers=false -p:RollForward=Major \
      -v quiet -o "$logs/released/program" &&
    export RELEASED=$logs/released/program/clustermgr-exporter
}

# Checks the line breaks of C# with csharpier, and the length of comments, which csharpier ignores. The build enforces
# names, braces and modifiers (.editorconfig, EnforceCodeStyleInBuild).
check_format() {
  local long
  dotnet tool restore >/dev/null && "${short_lived[@]}" dotnet csharpier check . || return 1
  long=$(git ls-files '*.cs' | LC_ALL=C.UTF-8 xargs grep -nE '^.{121}' | LC_ALL=C.UTF-8 grep -E ':[0-9]+:(.*[^:"])?//[/]? ' | cut -d: -f1,2)
  [ -z "$long" ] || { printf 'a comment is longer than 120 columns: %s\n' $long; return 1; }
}

#   run_tests PROJECT [FLAG…]
run_tests() {
  local project=$1
  shift
  # Simulated incidents allocate heavily: with the default size of generation 0, garbage collection takes an eighth of the
  # time. Turning off W^X (write xor execute) speeds up the JIT compiler. Filters see the trait of a single row only if
  # theories are enumerated first. Idle threads do not spin, because other test programs need the cores.
  DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0 DOTNET_GCgen0size=0x4000000 DOTNET_EnableWriteXorExecute=0 \
    "${as_in_a_terminal[@]}" dotnet "tests/$project/bin/Release/net11.0/$project.dll" -noColor -preEnumerateTheories -result-xml "$logs/$project.xml" "$@"
}

# Runs a project that keeps a core busy. By default, .NET delays optimization while tests keep calling new code (about a
# minute).
run_busy_tests() {
  DOTNET_TC_CallCountingDelayMs=0 DOTNET_TC_CallCountThreshold=800 DOTNET_gcConcurrent=0 run_tests "$@"
}

run_unit_tests() { DOTNET_TieredPGO=0 run_busy_tests "$@"; } # profiling would take more CPU than it saves

# Runs a project that has all cores for long. By default, .NET collects garbage on one core while the others wait.
run_long_tests() {
  DOTNET_gcServer=1 DOTNET_GCDynamicAdaptationMode=0 \
    run_busy_tests "$@" -maxThreads 1.5x # more threads than processors, because some tests wait
}

# The end-to-end and dashboard tests mostly wait, but have deadlines. So the sweeps run beside them at the lowest priority.
start_unit_sweeps() {
  start Clustermgr.Tests calculate run_tests Clustermgr.Tests
  start Exporter.Tests calculate run_long_tests Exporter.Tests
}

start_scenario_sweeps() { start Exporter.Scenarios calculate run_long_tests Exporter.Scenarios; }

# Prints each failed test of a log with the first lines of its message. xunit prints "NAME [FAIL]", then indented details.
failed_tests() {
  awk '/\[(FAIL|ERROR)\]$/ { shown = 12 } /^[^ ]/ { shown = 0 } shown > 0 { print substr($0, 1, 1000); shown-- }' "$1" | head -n 150
}

# Waits for the tests of each project, shows their output, and counts them.
count_tests() {
  local project
  for project; do count_project "$project"; done
}

count_project() {
  local project=$1 ended=0 counts total errors broken left idle
  say "tests of $project"
  await "$project" || ended=$?
  # xunit's summary: "   Exporter.Tests  Total: 752, Errors: 0, Failed: 2, Skipped: 1, Not Run: 0, Time: 144.387s"
  counts=$(sed -nE 's/.* Total: ([0-9]+), Errors: ([0-9]+), Failed: ([0-9]+), Skipped: ([0-9]+), Not Run: ([0-9]+).*/\1 \2 \3 \4 \5/p' "$logs/$project" | tail -1)
  if [ -z "$counts" ]; then
    failed=$((failed + 1))
    failures+=("$project ended without counting its tests; its last words:" "$(tail -n 40 "$logs/$project")")
    return 1
  fi
  read -r total errors broken left idle <<<"$counts"
  passed=$((passed + total - broken - left - idle))
  failed=$((failed + broken + errors))
  skipped=$((skipped + left + idle))
  [ $((broken + errors)) -eq 0 ] || failures+=("$(failed_tests "$logs/$project")")
  # The test process can still crash after its summary, in a background thread or during cleanup. That is a failure too.
  if [ "$ended" -ne 0 ] && [ $((broken + errors)) -eq 0 ]; then
    failed=$((failed + 1))
    failures+=("$project ended with $ended once its tests had passed; its last words:" "$(tail -n 40 "$logs/$project")")
  fi
}

slowest_classes() {
  echo "the ten slowest classes, in seconds, including their wait for a core:"
  grep -oh '<test [^>]*' "$logs"/*.xml | sed -nE 's/.* time="([0-9.]+)".* type="[^"]*\.([^".]*)".*/\1 \2/p' \
    | awk '{ sum[$2] += $1 } END { for (class in sum) printf "%6.0f %s\n", sum[class], class }' | sort -rn | head -10
}
