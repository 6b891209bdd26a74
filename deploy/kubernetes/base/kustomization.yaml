# The common parts of central, central-alerting and sharded. Apply one of those, not this directory.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - serviceaccount.yaml
  - service.yaml
  - networkpolicy.yaml
  - poddisruptionbudget.yaml
  - servicemonitor.yaml
  - ../../../alerts
  - ../../../dashboards
