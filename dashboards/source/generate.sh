#!/usr/bin/env bash
# Prints the JSON of a dashboard: generate.sh cluster
set -euo pipefail

# Jsonnet prints 0.05 as 0.050000000000000003. jq shortens a number only after it has computed with it.
jsonnet "$(dirname "$0")/$1.jsonnet" | jq 'walk(if type == "number" then . + 0 else . end)'
