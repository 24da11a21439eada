apiVersion: v1
kind: Pod
metadata:
  name: liveness-http
  labels: {test: liveness}
spec:
  containers:
  - name: liveness
    # Healthy for ten seconds.
    image: registry.k8s.io/liveness
    livenessProbe:
      httpGet: {port: 8080, path: /healthz}
      periodSeconds: 3
      initialDelaySeconds: 3
