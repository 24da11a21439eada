apiVersion: v1
kind: Pod
metadata:
  name: proxy
spec:
  containers:
  - name: proxy
    image: registry.k8s.io/kubectl:v1.36.0
    args: [proxy, --port=8001]
