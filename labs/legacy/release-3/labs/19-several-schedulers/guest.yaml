apiVersion: v1
kind: Pod
metadata:
  name: guest
spec:
  schedulerName: anywhere
  nodeSelector:
    kubernetes.io/hostname: server4-master
  containers:
  - name: main
    image: nginx
