apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
      annotations: {prometheus.io/scrape: "true"}
    spec:
      containers:
      - name: web
        image: quay.io/brancz/prometheus-example-app:v0.5.0
        ports: [{containerPort: 8080}]
        resources: {requests: {cpu: 50m}}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  selector: {app: shop}
  ports: [{port: 80, targetPort: 8080, nodePort: 30000}]
