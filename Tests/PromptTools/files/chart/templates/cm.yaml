apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  r: {{ .Values.r | quote }}
