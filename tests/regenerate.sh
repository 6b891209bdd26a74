#!/usr/bin/env bash
# Writes everything that is generated: the rules file from alerts/source, the dashboards from dashboards/source,
# docs/metrics.md, the other generated parts of the manual, and the golden files. Needs jsonnet and jq.
# Read the diff before you commit it.
#   tests/regenerate.sh                       everything; this plays all incidents
#   tests/regenerate.sh GoldenMetricsTests    the rules and dashboards, and only the files of these test classes
set -euo pipefail
cd "$(dirname "$0")/.."

# The program embeds the rules file and the dashboards, so they come first.
rules=$(awk -f alerts/source/generate.awk alerts/source/rules.yaml)
printf '%s\n' "$rules" >alerts/clustermgr.rules.yaml
for name in fleet cluster exporter; do
  dashboard=$(dashboards/source/generate.sh $name)
  printf '%s\n' "$dashboard" >dashboards/$name.json
done

if [ $# -eq 0 ]; then
  mapfile -t files < <(git grep --untracked -lE '(GoldenFile|TimelineFile)\.AssertMatches|MistakeTable\.' 'tests/*Tests.cs')
  mapfile -t classes < <(grep -ohP '^public (sealed )?(partial )?class \K\w+Tests' "${files[@]}")
  set -- "${classes[@]}"
fi
export CLUSTERMGR_TEST_PROGRAMS=required # a skipped test would leave its file outdated
trap 'git --no-pager diff --stat' EXIT
UPDATE_GOLDEN=1 TIER=sweeps tests/only.sh "$@"
