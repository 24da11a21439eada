apiVersion: apps/v1
kind: Deployment
{{ include "%NAME%.metadata" . }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels: {{- include "%NAME%.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "%NAME%.labels" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- with .Values.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      serviceAccountName: {{ include "%NAME%.serviceAccountName" . }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      containers:
      - name: {{ .Chart.Name }}
        {{- with .Values.image }}
        image: {{ .repository }}:{{ .tag | default $.Chart.AppVersion }}
        imagePullPolicy: {{ .pullPolicy }}
        {{- end }}
        {{- if .Values.secretEnv }}
        envFrom:
        - secretRef:
            name: {{ include "%NAME%.fullname" . }}
        {{- end }}
        readinessProbe:
          tcpSocket:
            port: {{ .Values.containerPort }}
        resources: {{- toYaml .Values.resources | nindent 10 }}
