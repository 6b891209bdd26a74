#!/usr/bin/env bash
# Runs the tests of the Helm chart (tests/manifests/chart.mjs), and installs the tools that they need.
#   EXPORTER        the program, built from this commit (default: artifacts/clustermgr-exporter/clustermgr-exporter)
#   OPERATOR_CRDS   a directory with the Prometheus operator's CustomResourceDefinitions. Without it, the API server does
#                   not validate custom resources, and only the schemas of the operator's npm models do.
set -euo pipefail
[ -z "${EXPORTER:-}" ] || EXPORTER=$(realpath "$EXPORTER")
[ -z "${OPERATOR_CRDS:-}" ] || OPERATOR_CRDS=$(realpath "$OPERATOR_CRDS")
cd "$(dirname "$0")/../.."
. tests/checks.sh

export EXPORTER=${EXPORTER:-$PWD/artifacts/clustermgr-exporter/clustermgr-exporter}
if [ ! -x "$EXPORTER" ]; then
  echo "$EXPORTER is missing; set EXPORTER, or run: deploy/build.sh" >&2
  exit 1
fi
install_programs promtool=prometheus amtool=prometheus-alertmanager
install_npm_packages tests/manifests
install_kubernetes_tools

echo "Helm $(helm version --short), $(kube-apiserver --version)"
[ -n "${OPERATOR_CRDS:-}" ] || echo "custom resources are checked against the operator's npm models, not its CustomResourceDefinitions"
node --test-reporter=spec tests/manifests/chart.mjs
