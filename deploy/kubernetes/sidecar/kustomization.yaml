# A sidecar for each member of a clustermgr that runs in Kubernetes. Add to the kustomization that has its StatefulSet:
#   components: [.../deploy/kubernetes/sidecar]
# The name below must be that of your StatefulSet: if none has it, kustomize silently patches nothing.
# The rules and dashboards are not included: see "Kustomize" in docs/deploy-reference.md.
#
# The Service of the members must have publishNotReadyAddresses: true. Otherwise a sidecar that crashes or cannot be
# pulled removes the DNS name of its member, which can cost the quorum. cubefs-helm lacks it: use a central exporter there.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - podmonitor.yaml
patches:
  - path: statefulset-patch.yaml
    target: { kind: StatefulSet, name: clustermgr }
  # The patch above puts the exporter first. Move it last, so that kubectl logs and exec still default to clustermgr.
  - patch: |
      - { op: test, path: /spec/template/spec/containers/0/name, value: exporter }
      - { op: move, from: /spec/template/spec/containers/0, path: /spec/template/spec/containers/- }
    target: { kind: StatefulSet, labelSelector: clustermgr-exporter=sidecar }
