#!/usr/bin/env bash
# Runs only these test classes, whichever project they are in.
#   tests/only.sh ThrottledLogTests HelpTests
#   TIER=sweeps tests/only.sh CrashLoopTests    plays all cases instead of a sample
# INCIDENT=disk-breaks with MatrixTests plays only the incidents that match, MUTATE=NoLeader with MutationTests puts faults
# into that rule alone.
set -uo pipefail
cd "$(dirname "$0")/.."
. tests/checks.sh

if [ $# -eq 0 ]; then
  echo "which classes? tests/only.sh ThrottledLogTests" >&2
  exit 2
fi

declare -A filters # by project
for name; do
  projects=$(git grep --untracked -lE "^public (sealed )?(partial )?class $name\b" 'tests/*.cs' | cut -d/ -f2 | sort -u)
  if [ -z "$projects" ]; then
    echo "there is no test class $name" >&2
    exit 2
  fi
  for project in $projects; do filters[$project]+=" -class *.$name"; done
done
for project in "${!filters[@]}"; do
  read -ra flags <<<"${filters[$project]}"
  check "build of $project" "${short_lived[@]}" dotnet build "tests/$project" -c Release -v quiet --nologo || finish
  start "$project" run_tests "$project" "${flags[@]}"
  count_tests "$project"
done
finish
