# Only the rules, for the Prometheus operator; deploy/kubernetes has them together with the exporter.
#   kubectl apply -n monitoring -k alerts
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - prometheus-rule.yaml
  # The route. It needs your receivers and a setting of your Alertmanager: read the file's header first.
  # - alertmanager-config.yaml
