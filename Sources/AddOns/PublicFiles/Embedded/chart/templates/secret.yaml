{{- if .Values.secretEnv }}
apiVersion: v1
kind: Secret
{{ include "%NAME%.metadata" . }}
data:
  {{- range $name, $value := .Values.secretEnv }}
  {{ $name }}: {{ toString $value | b64enc }}
  {{- end }}
{{- end }}
