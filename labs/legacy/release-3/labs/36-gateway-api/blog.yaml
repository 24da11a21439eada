apiVersion: v1
kind: Namespace
metadata: {name: blog}
---
apiVersion: v1
kind: Pod
metadata: {name: blog, namespace: blog, labels: {app: blog}}
spec:
  containers: [{name: whoami, image: traefik/whoami}]
---
apiVersion: v1
kind: Service
metadata: {name: blog, namespace: blog}
spec:
  selector: {app: blog}
  ports: [{port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: blog, namespace: blog}
spec:
  parentRefs:
  - {name: entrance, namespace: default}
  hostnames: [shop.example]
  rules:
  - matches:
    - path: {type: PathPrefix, value: /blog}
    backendRefs:
    - {name: blog, port: 80}
