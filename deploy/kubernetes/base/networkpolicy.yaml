# The exporter accepts connections from its own namespace and from monitoring. It may connect to DNS, CubeFS and
# Alertmanager on their default ports. Add the other ports that you use, such as those of an HTTP proxy or of https.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: clustermgr-exporter
  labels: { app.kubernetes.io/name: clustermgr-exporter }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: clustermgr-exporter }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {}
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: monitoring }
      ports:
        - { protocol: TCP, port: http }
  egress:
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
        - { protocol: UDP, port: 5353 } # OpenShift's DNS pods
        - { protocol: TCP, port: 5353 }
    - ports:
        - { protocol: TCP, port: 9998 } # clustermgr
        - { protocol: TCP, port: 9800 } # schedulers
        - { protocol: TCP, port: 8899 } # blobnodes, in CubeFS's stock configuration and in cubefs-helm
        - { protocol: TCP, port: 8889 } # blobnodes, in CubeFS's documentation
        - { protocol: TCP, port: 9600 } # proxies
        - { protocol: TCP, port: 9500 } # access services, for a canary
        - { protocol: TCP, port: 9093 } # Alertmanager
        - { protocol: TCP, port: 9090 } # Prometheus, for the command doctor
