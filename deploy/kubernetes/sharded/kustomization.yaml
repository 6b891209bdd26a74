# Three exporters that share the clusters of exporter.yaml by the clusters' names, for more than a thousand clusters.
# While a shard is replaced, its clusters are not scraped for some seconds, which raises no alert; a missing shard
# raises the ticket ShardMismatch.
#   kubectl apply -n monitoring -k deploy/kubernetes/sharded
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
