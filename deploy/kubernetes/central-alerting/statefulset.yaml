apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: clustermgr-exporter
  labels: { app.kubernetes.io/name: clustermgr-exporter }
spec:
  replicas: 2
  serviceName: clustermgr-exporter
  podManagementPolicy: Parallel
  minReadySeconds: 45
  selector:
    matchLabels: { app.kubernetes.io/name: clustermgr-exporter }
  volumeClaimTemplates:
    # The volume holds the alert state, which takes a few kilobytes, and the incident history.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: state
        labels: { app.kubernetes.io/name: clustermgr-exporter }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 64Mi }
  template:
    metadata:
      labels: { app.kubernetes.io/name: clustermgr-exporter }
    spec:
      serviceAccountName: clustermgr-exporter
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The exporter finishes running scrapes, and exits within 5 s.
      terminationGracePeriodSeconds: 15
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: clustermgr-exporter }
      containers:
        - name: exporter
          image: clustermgr-exporter:3.0.0
          args:
            - --config.file=/etc/clustermgr-exporter/exporter.yaml
            # Set the URL of your Ingress. Without it, links in alerts contain the pod's name, which browsers cannot resolve.
            # - --web.external-url=https://clustermgr.example.com/
            - --storage.path=/var/lib/clustermgr-exporter
          # The status page and alerts use these variables in the kubectl commands that they suggest.
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - { name: CONTAINER_NAME, value: exporter }
          ports:
            - { name: http, containerPort: 19998 }
          # /-/ready succeeds once the first poll of every cluster has finished or timed out.
          startupProbe:
            httpGet: { path: /-/ready, port: http }
            periodSeconds: 2
            failureThreshold: 60
          readinessProbe:
            httpGet: { path: /-/ready, port: http }
            periodSeconds: 10
          livenessProbe:
            httpGet: { path: /-/healthy, port: http }
            periodSeconds: 20
            timeoutSeconds: 5
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /etc/clustermgr-exporter, readOnly: true }
            - { name: state, mountPath: /var/lib/clustermgr-exporter }
      volumes:
        - name: config
          configMap: { name: clustermgr-exporter }
