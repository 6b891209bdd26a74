# As central, but the exporters send alerts themselves, always or while no Prometheus scrapes. Alert state survives
# restarts.
#   kubectl apply -n monitoring -k deploy/kubernetes/central-alerting
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
  - statefulset.yaml
patches:
  # A StatefulSet needs a headless Service.
  - target: { kind: Service, name: clustermgr-exporter }
    patch: |
      - { op: add, path: /spec/clusterIP, value: None }
configMapGenerator:
  - name: clustermgr-exporter
    files: [exporter.yaml]
images:
  - name: clustermgr-exporter
    newName: registry.example.com/clustermgr-exporter
    newTag: 3.0.0
