{{- /* One Deployment for each shard, or one StatefulSet if the pods have volumes. Shard 0 has no suffix, so that it
       keeps its name and volumes when shards are added. */}}
{{- $values := .Values }}
{{- $fullname := include "clustermgr-exporter.fullname" . }}
{{- $prefix := include "clustermgr-exporter.pathPrefix" . }}

{{- /* A changed checksum replaces the pods. The Secret needs none: the exporter reloads its files when they change. */}}
{{- $checksum := dict "checksum/config" (include "clustermgr-exporter.files" . | sha256sum) }}

{{- range $shard := until (int $values.shards) }}
{{- $shardLabel := dict "clustermgr-exporter/shard" (toString $shard) }}
{{- $selector := merge (include "clustermgr-exporter.selectorLabels" $ | fromYaml) $shardLabel }}
---
apiVersion: apps/v1
kind: {{ $values.persistence.enabled | ternary "StatefulSet" "Deployment" }}
metadata:
  name: {{ $fullname }}{{ if $shard }}-shard-{{ $shard }}{{ end }}
  namespace: {{ include "clustermgr-exporter.namespace" $ | quote }}
  labels: {{- include "clustermgr-exporter.labels" (list $ $shardLabel) | nindent 4 }}
spec:
  replicas: {{ $values.replicas }}
  # A rollout continues only after Prometheus has had time to scrape the new pod.
  minReadySeconds: 45
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  {{- if $values.persistence.enabled }}
  serviceName: {{ $fullname }}-headless
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ quote $values.persistence.size }} }
  {{- else }}
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  {{- end }}
  template:
    metadata:
      labels: {{- include "clustermgr-exporter.labels" (list $ $values.podLabels $shardLabel) | nindent 8 }}
      annotations: {{- merge dict $checksum ($values.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ include "clustermgr-exporter.serviceAccountName" $ }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The exporter finishes running scrapes, and exits within 5 s.
      terminationGracePeriodSeconds: 15
      securityContext: {{- toYaml $values.podSecurityContext | nindent 8 }}
      {{- range $key, $value := pick $values "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" "dnsConfig" }}
      {{- if $value }}{{ toYaml (dict $key $value) | nindent 6 }}{{ end }}
      {{- end }}
      {{- if not $values.topologySpreadConstraints }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- toYaml $selector | nindent 14 }}
      {{- end }}
      containers:
        - name: exporter
          image: {{ include "clustermgr-exporter.image" $ | quote }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          args:
            - --config.file=/etc/clustermgr-exporter/exporter.yaml
            - --storage.path=/var/lib/clustermgr-exporter
            {{- with include "clustermgr-exporter.externalUrl" $ }}
            - {{ printf "--web.external-url=%s" . | quote }}
            {{- end }}
            {{- if gt (int $values.shards) 1 }}
            - --shard={{ $shard }}
            - --total-shards={{ $values.shards }}
            - --web.shard-url={{ $values.serviceMonitor.scheme }}://{{ $fullname }}-shard-{shard}:19998{{ $prefix }}/
            {{- end }}
            {{- with $values.extraArgs }}{{ toYaml . | nindent 12 }}{{ end }}
          env:
            # The status page and alerts use these three variables in the kubectl commands that they suggest.
            - name: POD_NAME
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - { name: CONTAINER_NAME, value: exporter }
            {{- with $values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - { name: http, containerPort: 19998 }
          {{- range $probe, $path := dict "startupProbe" "/-/ready" "readinessProbe" "/-/ready" "livenessProbe" "/-/healthy" }}
          {{- with get $values $probe }}
          {{- $request := dict "httpGet" (dict "path" (print $prefix $path) "port" "http") }}
          {{- if or .tcpSocket .exec .grpc }}{{ $request = dict }}{{ end }}
          {{ $probe }}: {{- mergeOverwrite $request . | toYaml | nindent 12 }}
          {{- end }}
          {{- end }}
          resources: {{- toYaml $values.resources | nindent 12 }}
          securityContext: {{- toYaml $values.securityContext | nindent 12 }}
          volumeMounts:
            - { name: config, mountPath: /etc/clustermgr-exporter, readOnly: true }
            - { name: state, mountPath: /var/lib/clustermgr-exporter }
            {{- if $values.existingSecret }}
            - { name: secrets, mountPath: /etc/clustermgr-exporter/secrets, readOnly: true }
            {{- end }}
            {{- with $values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - name: config
          configMap: { name: {{ $fullname }} }
        {{- if not $values.persistence.enabled }}
        - name: state
          emptyDir: {}
        {{- end }}
        {{- with $values.existingSecret }}
        - name: secrets
          secret:
            secretName: {{ quote . }}
            defaultMode: 288 # 0440: the exporter warns about secrets that every user can read
        {{- end }}
        {{- with $values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
{{- end }}
