{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "%NAME%.serviceAccountName" . }}
  labels: {{- include "%NAME%.labels" . | nindent 4 }}
{{- end }}
