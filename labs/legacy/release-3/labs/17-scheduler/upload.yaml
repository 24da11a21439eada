apiVersion: v1
kind: Pod
metadata:
  name: upload
spec:
  nodeSelector:
    kubernetes.io/hostname: server5-node1
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: busybox
    command: ["sleep", "9999999"]
