# Draining nodes evicts only one exporter at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: clustermgr-exporter
  labels: { app.kubernetes.io/name: clustermgr-exporter }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: clustermgr-exporter }
