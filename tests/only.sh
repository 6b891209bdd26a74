#!/usr/bin/env bash
# Runs only these test classes, whichever project they are in.
#   tests/only.sh ChangeLogTests HelpTests
#   TIER=sweeps tests/only.sh CrashLoopTests    plays all cases instead of a sample
# INCIDENT=disk-breaks with MatrixTests plays only the incidents that match, MUTATE=NoLeader with MutationTests puts faults
# into that rule alone.
set -uo pipefail
cd "$(dirname "$0")/.."
. tests/checks.sh

if [ $# -eq 0 ]; then
  echo "which classes? tests/only.sh ChangeLogTests" >&2
  exit 2
fi

files=()
for name; do
  mapfile -t found < <(git ls-files --cached --others --exclude-standard "tests/*/$name.cs")
  if [ ${#found[@]} -eq 0 ]; then
    echo "there is no test class $name" >&2
    exit 2
  fi
  files+=("${found[@]}")
done
for project in $(printf '%s\n' "${files[@]}" | cut -d/ -f2 | sort -u); do
  filters=()
  for file in "${files[@]}"; do
    [[ $file != "tests/$project/"* ]] || filters+=(-class "*.$(basename "$file" .cs)")
  done
  check "build of $project" "${short_lived[@]}" dotnet build "tests/$project" -c Release -v quiet --nologo || finish
  start "$project" run_tests "$project" "${filters[@]}"
  count_tests "$project"
done
finish
