#!/usr/bin/env bash
# Installs what the tests need, builds, and runs one tier of the tests. tests/README.md says when to run which.
#   tests/run-all.sh [quick | smoke | sweeps | explore [HOURS] | night [WORD] | release]
# Without an argument, it runs the tier ci. tests/tiers has a file with the steps of each tier.
# The last line is "N passed, N failed, N skipped". The exit code is 0 only if tests ran and none failed.
set -uo pipefail
cd "$(dirname "$0")/.."

export TIER=${1:-ci}
if [ ! -f "tests/tiers/$TIER.sh" ]; then
  echo "there is no tier $TIER; run tests/run-all.sh [quick | smoke | sweeps | explore | night | release]" >&2
  exit 2
fi
. tests/checks.sh

# A minimal system lacks what the SDK needs to restore packages, and what the check of the formatting needs.
if can_install; then
  (install_programs openssl=openssl update-ca-certificates=ca-certificates git=git) || exit
fi
[ $# -eq 0 ] || shift
. "tests/tiers/$TIER.sh"
finish
