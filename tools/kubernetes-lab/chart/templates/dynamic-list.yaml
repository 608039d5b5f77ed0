{{- if .Values.dynamicList }}
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}-scripts}
data: {{ (.Files.Glob "dynamic-list/*.sh").AsConfig | nindent 2 }}
{{- end }}
