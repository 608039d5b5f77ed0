{{- $name := .Release.Name }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: {{ .Values.publishNotReadyAddresses }}
  selector: {app: {{ $name }}}
  ports: [{name: client, port: 2181}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ $name }}}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: {{ $name }}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-headless
  podManagementPolicy: {{ .Values.podManagementPolicy }}
  updateStrategy: {type: {{ .Values.updateStrategy }}}
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata: {labels: {app: {{ $name }}}}
    spec:
      automountServiceAccountToken: false
      securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        {{- if .Values.exporter }}
        - {name: exporter, image: localhost/pause:test, imagePullPolicy: Never}
        {{- end }}
        - name: zookeeper
          image: localhost/zookeeper{{ with .Values.release }}-{{ . }}{{ end }}:test
          imagePullPolicy: Never
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env:
            - {name: WHITELIST, value: {{ printf "%s\n%s" .Values.whitelist .Values.settings | trim | quote }}} # the image copies it into zoo.cfg
            - {name: JDK_JAVA_OPTIONS, value: {{ quote .Values.javaOptions }}}
          {{- if .Values.dynamicList }}
            - {name: DOMAIN, value: {{ $name }}-headless.{{ .Release.Namespace }}.svc.cluster.local}
          command: [bash, /scripts/start.sh]
          readinessProbe: {exec: {command: [bash, /scripts/ready.sh]}, initialDelaySeconds: 8, periodSeconds: 5, timeoutSeconds: 60}
          lifecycle: {preStop: {exec: {command: [timeout, '10', bash, /scripts/stop.sh]}}}
          volumeMounts: [{name: data, mountPath: /data}, {name: tmp, mountPath: /tmp}, {name: scripts, mountPath: /scripts}]
          {{- else }}
            - name: SERVERS
              value: "{{ range until (int (or .Values.listed .Values.replicas)) }}{{ $name }}-{{ . }}.{{ $name }}-headless.{{ $.Release.Namespace }}.svc.cluster.local {{ end }}"
          readinessProbe: {exec: {command: [sh, -c, {{ quote .Values.readiness }}]}, {{ with .Values.readinessDelay }}initialDelaySeconds: {{ . }}, {{ end }}periodSeconds: 5, timeoutSeconds: 5}
          volumeMounts: [{name: data, mountPath: /data}, {name: tmp, mountPath: /tmp}]
          {{- end }}
      volumes: [{name: tmp, emptyDir: {}}{{ if not .Values.persistence }}, {name: data, emptyDir: {}}{{ end }}{{ if .Values.dynamicList }}, {name: scripts, configMap: {name: {{ $name }}-scripts}}{{ end }}]
  {{- if .Values.persistence }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  {{- end }}
