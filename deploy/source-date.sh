#!/usr/bin/env bash
# Prints the Unix time that the files of a release get: SOURCE_DATE_EPOCH, or else the time of the commit.
set -euo pipefail
cd "$(dirname "$0")/.."

if [ -n "${SOURCE_DATE_EPOCH:-}" ]; then
  echo "$SOURCE_DATE_EPOCH"
elif [ -e .git ]; then
  git log -1 --format=%ct
else
  stat -c %Y Directory.Build.props # a source archive gives each file the time of its commit
fi
