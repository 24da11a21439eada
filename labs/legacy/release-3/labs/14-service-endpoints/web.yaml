apiVersion: v1
kind: Pod
metadata:
  name: web-1
  labels:
    app: web
spec:
  containers:
  - name: main
    image: nginx
    readinessProbe:
      httpGet:
        path: /index.html
        port: 80
      periodSeconds: 2
      failureThreshold: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-2
  labels:
    app: web
spec:
  containers:
  - name: main
    image: nginx
    readinessProbe:
      httpGet:
        path: /index.html
        port: 80
      periodSeconds: 2
      failureThreshold: 1
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - port: 80
