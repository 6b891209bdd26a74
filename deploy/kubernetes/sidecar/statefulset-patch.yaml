apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: clustermgr
  labels: { clustermgr-exporter: sidecar }
spec:
  template:
    metadata:
      labels: { clustermgr-exporter: sidecar }
    spec:
      containers:
        - name: exporter
          image: registry.example.com/clustermgr-exporter:3.0.0
          args:
            - --clustermgr.url=http://127.0.0.1:9998
            # The same name for all sidecars of one cluster.
            - --clustermgr.cluster=prod-z0
            - --clustermgr.member=$(POD_NAME):9998
            # Keeps the list of discovered members across restarts of the container.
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
            - { name: exporter, containerPort: 19998 }
          readinessProbe:
            httpGet: { path: /-/healthy, port: exporter } # not /-/ready: an unready sidecar would remove the member from its Service
          livenessProbe:
            httpGet: { path: /-/healthy, port: exporter }
            periodSeconds: 20
            timeoutSeconds: 5
          resources:
            requests: { cpu: 20m, memory: 40Mi }
            limits: { memory: 128Mi }
          securityContext:
            runAsNonRoot: true
            runAsUser: 1654
            runAsGroup: 1654
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: exporter-state, mountPath: /var/lib/clustermgr-exporter }
      volumes:
        - name: exporter-state
          emptyDir: { sizeLimit: 64Mi }
