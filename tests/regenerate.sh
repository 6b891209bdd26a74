#!/usr/bin/env bash
# Writes everything that is generated: the rules files from alerts/source, docs/metrics.md, the other generated parts of
# the manual, and the golden files. Read the diff before you commit it.
#   tests/regenerate.sh                       everything; this plays all incidents
#   tests/regenerate.sh GoldenMetricsTests    the rules files, and only the files of these test classes
set -euo pipefail
cd "$(dirname "$0")/.."

# The program embeds the rules files, so they come first.
(
  cd alerts/source
  awk -f generate.awk classic.yaml >../clustermgr.rules.yaml
  awk -f generate.awk compact.yaml >../clustermgr-compact.rules.yaml
)

if [ $# -eq 0 ]; then
  mapfile -t classes < <(git grep -lE '(GoldenFile|TimelineFile)\.AssertMatches|MistakeTable\.' 'tests/*Tests.cs' | xargs -n 1 basename -s .cs)
  set -- "${classes[@]}"
fi
trap 'git --no-pager diff --stat' EXIT
UPDATE_GOLDEN=1 TIER=sweeps tests/only.sh "$@"
