apiVersion: v1
kind: Pod
metadata:
  name: counter
spec:
  containers:
  - name: count
    image: busybox
    command: [sh, -c, 'n=0; while echo "$n: $(date)"; do n=$((n + 1)); sleep 1; done']
