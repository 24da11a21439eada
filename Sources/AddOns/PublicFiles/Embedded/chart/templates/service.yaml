apiVersion: v1
kind: Service
{{ include "%NAME%.metadata" . }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "%NAME%.labels" . | nindent 4 }}
  ports:
  - port: {{ .Values.service.port }}
    targetPort: {{ .Values.containerPort }}
