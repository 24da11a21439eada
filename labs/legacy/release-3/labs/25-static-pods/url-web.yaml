apiVersion: v1
kind: Pod
metadata:
  name: url-web
spec:
  containers:
  - name: web
    image: nginx
