apiVersion: v1
kind: Pod
metadata: {name: ordinary, namespace: shop}
spec:
  containers: [{name: main, image: nginx}]
---
apiVersion: v1
kind: Pod
metadata: {name: privileged, namespace: shop}
spec:
  containers:
  - name: main
    image: nginx
    securityContext: {privileged: true}
