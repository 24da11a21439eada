apiVersion: v1
kind: Pod
metadata:
  name: first
spec:
  schedulerName: by-hand
  containers:
  - name: main
    image: nginx
---
apiVersion: v1
kind: Pod
metadata:
  name: second
spec:
  schedulerName: by-hand
  containers:
  - name: main
    image: nginx
