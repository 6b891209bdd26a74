#!/usr/bin/env bash
# Records what a release promises, in tests/Exporter.Tests/Released/VERSION. ReleasedTests holds every later commit to it.
#   tests/record-release.sh COMMIT     as root, because the program runs in a network namespace of its own
set -euo pipefail
cd "$(dirname "$0")/.."

if [ "${1:-}" != --run ]; then
  commit=${1:?which commit? tests/record-release.sh HEAD}
  . tests/checks.sh
  install_programs ip=iproute2 socat=socat curl=curl
  work=$logs # removed at the exit
  git archive "$commit" | tar -x -C "$work"
  echo "building $commit" >&2
  dotnet build "$work/src/Exporter" -c Release -p:RunAnalyzers=false -v quiet -o "$work/program" >&2
  unshare --net "$PWD/tests/record-release.sh" --run "$work"
  exit
fi

work=$2
ip link set lo up
program=(dotnet "$work/program/clustermgr-exporter.dll")
out=tests/Exporter.Tests/Released/$("${program[@]}" version | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | head -1)
mkdir -p "$out" "$work/state" "$work/sidecar"

# One line for each command and flag, from the manual page.
"${program[@]}" man | sed 's/\\-/-/g; s/\\f[BIR]//g' | awk '
  /^\.TP/ { getline; flag = match($0, /--[a-z][a-z0-9._-]*/) ? substr($0, RSTART, RLENGTH) : "" }
  /^Of / && flag { sub(/^Of /, ""); sub(/\.$/, ""); n = split($0, commands, ", "); for (i = 1; i <= n; i++) print commands[i], flag }
' | LC_ALL=C sort -u >"$out/flags.txt"

# One line for each alert with its severity and label names: as the rules declare it, and as it fired in the incidents.
{
  "${program[@]}" rules --watchdog |
    awk '/- alert: / { name = substr($3, 11) } match($0, /labels: \{ severity: [a-z]+/) { print name, substr($0, RSTART + 20, RLENGTH - 20) }'
  sed -nE 's/^[0-9:]+ to [0-9:]+ +([a-z]+) +(\w+)\{(.*)\}$/\2 \1 \3/p' "$work/tests/Exporter.Scenarios/Alerts/timelines.txt" | sed -E 's/="[^"]*"//g'
} | LC_ALL=C sort -u >"$out/alerts.txt"
grep -oP 'alert: Clustermgr\K\w+' "$work/deploy/helm/clustermgr-exporter/files/tickets.yaml" | LC_ALL=C sort >"$out/tickets.txt"

# Later versions tell from these digests whether a site has changed its rules file.
digests=src/Server/Alerting/Rules/released-rules.txt
rules=$work/alerts/clustermgr.rules.yaml
cp "$rules" "$out"
digest=$(sha256sum <"$rules" | cut -d' ' -f1)
grep -q "$digest" $digests || echo "$digest ${out##*/} ${rules##*/}" >>$digests
sed -nE 's/.*clustermgr_exporter_rules_version.* > ([0-9]+)$/\1/p' "$rules" >"$out/rules-version.txt"

grep -v '^ *description: [^|>]' "$work/docs/openapi.yaml" >"$out/openapi.yaml"

# The exporter sees one incident end and the next one page, so that each of its files has content.
cat >"$work/exporter.yaml" <<YAML
clusters: [{ name: prod, members: ["http://127.0.0.1:9998", "http://127.0.0.1:9999", "http://127.0.0.1:10000"] }]
alerting: { when: always, alertmanagers: [{ url: "http://127.0.0.1:9093" }] }
YAML
echo "running an incident for five minutes" >&2
{ sleep 1; echo transfer 1; sleep 29; echo disk 7 broken; sleep 20; echo disk 7 repaired; sleep 160; echo io 5 hung; sleep 100; } |
  timeout 310 "${program[@]}" simulate >/dev/null &
sleep 10
timeout 290 "${program[@]}" --config.file="$work/exporter.yaml" --storage.path="$work/state" --web.listen-address=127.0.0.1:19998 \
  --web.external-url=http://exporter:19998/ --log.level=error &
sleep 10

# One line for each series, from the manual that the program serves.
curl -sSf http://127.0.0.1:19998/metrics.md | tr -d '\n' | grep -oE '<tr>(<td>[^<]*</td>){3}' |
  sed -E 's/<tr><td>([^<]*)<\/td><td>([a-z]+)[^<]*<\/td><td>([^<]*)<\/td>/\1 \2 \3/; s/, /,/g' | grep '^clustermgr_' |
  LC_ALL=C sort >"$out/series.txt"

# Only a sidecar writes members.json. It needs each member at an address of its own, so their answers are replayed there.
for member in 1 2 3; do
  ip address add "10.0.0.$member" dev lo
  { printf 'HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n'; curl -sSf "http://127.0.0.1:$((9997 + member))/stat"; } |
    sed 's/127.0.0.1:\(9998\|10110\)/10.0.0.1:\1/g; s/127.0.0.1:10111/10.0.0.2:10110/; s/127.0.0.1:10112/10.0.0.3:10110/' >"$work/stat$member"
  timeout 40 socat "TCP-LISTEN:9998,bind=10.0.0.$member,fork,reuseaddr" "SYSTEM:cat $work/stat$member; sleep 0.2" &
done
timeout 35 "${program[@]}" --clustermgr.url=http://10.0.0.2:9998 --storage.path="$work/sidecar" --web.listen-address=127.0.0.1:0 --log.level=error &
wait
cp "$work"/state/*.json* "$work/sidecar/members.json" "$out"
sed -i "s#$work#/etc/clustermgr-exporter#g" "$out"/*.json*
wc -l "$out"/*
