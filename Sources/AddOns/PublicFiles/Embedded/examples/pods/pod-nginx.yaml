apiVersion: v1
kind: Pod
metadata:
  name: nginx
spec:
  nodeSelector: {disktype: ssd}
  containers: [{name: nginx, image: nginx}]
