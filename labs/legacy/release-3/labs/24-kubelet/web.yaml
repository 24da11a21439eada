apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  nodeName: server5-node1
  containers:
  - name: nginx
    image: nginx
