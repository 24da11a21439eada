apiVersion: v1
kind: Pod
metadata:
  name: {{ include "%NAME%.fullname" . }}-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
  - name: connect
    image: busybox
    args: [nc, -z, {{ include "%NAME%.fullname" . }}, {{ quote .Values.service.port }}]
