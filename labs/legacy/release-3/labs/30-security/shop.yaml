apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: v1
kind: Secret
metadata: {name: bank, namespace: shop}
data:
  password: c2F5IG9wZW4tc2VzYW1lIHR3aWNl
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop, labels: {app: web}}
spec:
  containers: [{name: nginx, image: nginx}]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec:
  selector: {app: web}
  ports: [{port: 80}]
---
apiVersion: v1
kind: Pod
metadata: {name: guest, namespace: default}
spec:
  containers: [{name: main, image: curlimages/curl, command: [sleep, 365d]}]
