apiVersion: v1
kind: Pod
metadata:
  name: cart
spec:
  containers:
  - name: cart
    image: quay.io/brancz/prometheus-example-app:v0.5.0
    ports: [{containerPort: 8080}]
