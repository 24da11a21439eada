apiVersion: v1
kind: Namespace
metadata: {name: kubernetes-dashboard}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: kubernetes-dashboard, namespace: kubernetes-dashboard}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubernetes-dashboard
  namespace: kubernetes-dashboard
  labels: {k8s-app: kubernetes-dashboard}
spec:
  selector:
    matchLabels: {app: kubernetes-dashboard}
  template:
    metadata:
      labels: {app: kubernetes-dashboard, k8s-app: kubernetes-dashboard}
    spec:
      serviceAccountName: kubernetes-dashboard
      containers:
      - name: kubernetes-dashboard
        image: kubernetesui/dashboard:v2.7.0
        ports: [{containerPort: 8443}]
---
apiVersion: v1
kind: Service
metadata:
  name: kubernetes-dashboard
  namespace: kubernetes-dashboard
  labels: {k8s-app: kubernetes-dashboard}
spec:
  selector: {app: kubernetes-dashboard}
  ports: [{port: 443, targetPort: 8443}]
