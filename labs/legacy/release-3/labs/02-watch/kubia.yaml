apiVersion: v1
kind: Pod
metadata:
  name: kubia-0
spec:
  containers:
  - name: kubia
    image: luksa/kubia
---
apiVersion: v1
kind: Pod
metadata:
  name: kubia-1
spec:
  containers:
  - name: kubia
    image: luksa/kubia
---
apiVersion: v1
kind: Pod
metadata:
  name: kubia-2
spec:
  containers:
  - name: kubia
    image: luksa/kubia
