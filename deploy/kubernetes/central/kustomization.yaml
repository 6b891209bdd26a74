# Two exporters that both watch all clusters of exporter.yaml: if one fails, the other still has the data. Rules and
# dashboards count everything once.
#   kubectl apply -n monitoring -k deploy/kubernetes/central
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
  - deployment.yaml
configMapGenerator:
  # The ConfigMap's name ends with a hash of its content, so a change starts a rollout. If the new file is invalid, the
  # new pod never becomes ready, and the old pods keep running.
  - name: clustermgr-exporter
    files: [exporter.yaml]
images:
  - name: clustermgr-exporter
    newName: registry.example.com/clustermgr-exporter
    newTag: 3.0.0
