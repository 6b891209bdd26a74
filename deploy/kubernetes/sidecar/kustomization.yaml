# A sidecar for each member of a clustermgr that runs in Kubernetes. Add to the kustomization that has its StatefulSet:
#   components: [.../deploy/kubernetes/sidecar]
# The name below must be that of your StatefulSet: if none has it, kustomize silently patches nothing.
# The rules and dashboards are not included: install them once for all clusters, with `clustermgr-exporter rules
# --profile=compact --format=operator`. Then add --rules.profile=compact to the args in statefulset-patch.yaml.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - podmonitor.yaml
patches:
  - path: statefulset-patch.yaml
    target: { kind: StatefulSet, name: clustermgr }
