# Two exporters that both watch all clusters of exporter.yaml: if one fails, the other still has the data. Rules and
# dashboards count everything once.
#   kubectl apply -n monitoring -k deploy/kubernetes/central
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
  - deployment.yaml
configMapGenerator:
  # Its name ends with a hash of its content: a change causes a rollout, and an invalid file does not become ready.
  - name: clustermgr-exporter
    files: [exporter.yaml]
images:
  - name: clustermgr-exporter
    newName: registry.example.com/clustermgr-exporter
    newTag: 1.3.0
