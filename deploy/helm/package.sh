#!/usr/bin/env bash
# Packages the Helm chart, with copies of the rules and dashboards in place of the links, and prints the file's name.
#   deploy/helm/package.sh VERSION DIR
# It uses tar instead of `helm package`, so that a release needs no Helm and the same commit gives the same bytes.
set -euo pipefail

[ $# -eq 2 ] || { sed -n '2,3s/^# //p' "$0" >&2; exit 2; }
version=$1
mkdir -p "$2"
file=$(realpath "$2")/clustermgr-exporter-$version.tgz
cd "$(dirname "$0")/../.."
time=$(deploy/source-date.sh)

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -rL deploy/helm/clustermgr-exporter "$work"
cp LICENSE "$work/clustermgr-exporter"
sed -i -E "s/^(version|appVersion): .*/\1: $version/" "$work/clustermgr-exporter/Chart.yaml"
tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mode=go=rX,u+rw,a-s --mtime="@$time" -cf - clustermgr-exporter \
  | gzip -9n >"$file"
echo "$file"
