# Ingress: scrapes and users, from its own namespace and from those named here. Egress: DNS, members and services of
# clusters, Alertmanager. If yours use other ports (a proxy, https), add them here.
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
        - { protocol: UDP, port: 5353 } # OpenShift's
        - { protocol: TCP, port: 5353 }
    - ports:
        - { protocol: TCP, port: 9998 } # clustermgr
        - { protocol: TCP, port: 9800 } # its scheduler
        - { protocol: TCP, port: 8889 } # its blobnodes
        - { protocol: TCP, port: 9600 } # its proxies
        - { protocol: TCP, port: 9500 } # access services, for a canary
        - { protocol: TCP, port: 9093 } # Alertmanager
