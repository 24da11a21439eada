apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels:
    app: shop
spec:
  containers:
  - name: main
    image: httpd
    readinessProbe:
      exec:
        command: ["cat", "/tmp/open"]
      periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: store
  ports:
  - port: 80
