# Sourced by the scripts of this directory: runs checks, some of them in the background, and counts what passed.
# shellcheck shell=bash

passed=0 failed=0 skipped=0
failures=() # messages that are repeated at the end
jobs=()     # names of what was started in the background
groups=()   # their process groups
logs=$(mktemp -d)

# Compilers live for seconds: the runtime's profiling of code for later optimization costs them a third of their time.
short_lived=(env DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 DOTNET_GCgen0size=0x4000000)

# Under nohup SIGHUP is ignored, in the background of a script SIGINT and SIGQUIT, and whatever is started there inherits
# that, and cannot be told to reload or to end. GNU's env gives the signals their meaning back; another env cannot.
as_in_a_terminal=()
env --default-signal=HUP,INT,QUIT true 2>/dev/null && as_in_a_terminal=(env --default-signal=HUP,INT,QUIT)

# Runs also when interrupted: nothing that a test has started outlives the script.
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

# Repeats the failures, so that they are seen at the end of a long log, and ends the script.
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

# A check is a command that must succeed; it counts as one test. Exit code 77 means skipped; it has printed the reason.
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

# Starts a command in the background, in a process group of its own, which clean_up ends as a whole.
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

# Waits for a background command, shows its output, and returns its exit code. Says every half a minute what still runs.
await() {
  local name=$1 waited=0 job running
  until [ -e "$logs/$name.ended" ]; do
    sleep 1
    [ $((++waited % 30)) -eq 0 ] || continue
    running=
    for job in "${jobs[@]}"; do [ -e "$logs/$job.ended" ] || running+=" $job"; done
    printf -- '-- after %s; still running:%s\n' "$(clock)" "$running"
  done
  cat "$logs/$name"
  return "$(cat "$logs/$name.ended")"
}

# Runs a command for which everything else goes first.
calculate() (
  renice -n 19 "$BASHPID" >/dev/null
  "$@"
)

# Installs what is missing. Debian's packages may start services too; those are left alone.
#   install_programs PROGRAM_OR_FILE=PACKAGE…
install_programs() {
  local missing=() one
  for one in "$@"; do
    command -v "${one%%=*}" >/dev/null || [ -e "${one%%=*}" ] || missing+=("${one#*=}")
  done
  [ ${#missing[@]} -eq 0 ] && return
  if [ "$(id -u)" -ne 0 ] || ! command -v apt-get >/dev/null; then
    echo "install these packages and run again: ${missing[*]} (on Debian, as root: apt-get install ${missing[*]})" >&2
    return 1
  fi
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "${missing[@]}" >/dev/null
}

# csharpier decides where a line of C# breaks. Names, braces and modifiers are held by the build itself (.editorconfig,
# EnforceCodeStyleInBuild).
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
  # Incidents are played in memory: with a small youngest generation an eighth of the time goes into collections.
  # Code is compiled faster into memory that is both writable and executable.
  DOTNET_GCgen0size=0x4000000 DOTNET_EnableWriteXorExecute=0 \
    "${as_in_a_terminal[@]}" dotnet "tests/$project/bin/Release/net10.0/$project.dll" -noColor -result-xml "$logs/$project.xml" "$@"
}

# For minutes of Exporter.Tests. By default the runtime puts off optimizing for as long as tests call new code, which is
# about a minute, and collects garbage on one processor while the others wait.
run_long_tests() {
  DOTNET_TC_CallCountingDelayMs=0 DOTNET_TC_CallCountThreshold=800 \
    DOTNET_gcServer=1 DOTNET_gcConcurrent=0 DOTNET_GCDynamicAdaptationMode=0 \
    run_tests Exporter.Tests -maxThreads 1.5x "$@" # some of them wait
}

# The tests that failed, each with the first lines of its message: xunit begins each with its name and "[FAIL]", and indents
# what belongs to it.
failed_tests() {
  awk '/\[(FAIL|ERROR)\]$/ { shown = 12 } /^[^ ]/ { shown = 0 } shown > 0 { print substr($0, 1, 1000); shown-- }' "$1" | head -n 150
}

# Waits for the tests of a project, shows their output, and counts them.
count_tests() {
  local project=$1 ended=0 counts total errors broken left idle
  say "tests of $project"
  await "$project" || ended=$?
  # "   Exporter.Tests  Total: 752, Errors: 0, Failed: 2, Skipped: 1, Not Run: 0, Time: 144.387s"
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
  # A run that crashes after the count, in another thread or in its clean-up, has failed.
  if [ "$ended" -ne 0 ] && [ $((broken + errors)) -eq 0 ]; then
    failed=$((failed + 1))
    failures+=("$project ended with $ended once its tests had passed; its last words:" "$(tail -n 40 "$logs/$project")")
  fi
}

slowest_tests() {
  echo "the ten slowest, in seconds:"
  grep -oh '<test [^>]*' "$logs"/*.xml | sed -nE 's/.* name="([^"]*)".* time="([0-9.]+)".*/\2 \1/p' | sort -rn | head -10 \
    | sed 's/&quot;/"/g; s/&amp;/\&/g; s/^/  /' | cut -c1-150
}
