{{/* The name of the objects. A file that begins with _ gives no manifest. */}}
{{- define "%NAME%.fullname" -}}
{{- $both := list .Release.Name .Chart.Name | join "-" -}}
{{- $name := contains .Chart.Name .Release.Name | ternary .Release.Name $both -}}
{{ coalesce .Values.fullnameOverride $name }}
{{- end }}

{{- define "%NAME%.serviceAccountName" -}}
{{- $own := .Values.serviceAccount.create | ternary (include "%NAME%.fullname" .) "default" -}}
{{ .Values.serviceAccount.name | default $own }}
{{- end }}

{{- define "%NAME%.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "%NAME%.metadata" -}}
metadata:
  name: {{ include "%NAME%.fullname" . }}
  labels: {{- include "%NAME%.labels" . | nindent 4 }}
    helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}
