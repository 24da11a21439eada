apiVersion: v1
kind: Pod
metadata:
  name: liveness-exec
  labels: {test: liveness}
spec:
  containers:
  - name: liveness
    image: busybox
    # Healthy for half a minute.
    command: [sh, -c, "echo ok > /tmp/healthy; sleep 30; rm /tmp/healthy; sleep 3600"]
    livenessProbe:
      exec: {command: [cat, /tmp/healthy]}
      periodSeconds: 5
      initialDelaySeconds: 5
