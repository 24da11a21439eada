apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
spec:
  replicas: 3
  selector:
    matchLabels:
      app: app
  template:
    metadata:
      labels:
        app: app
    spec:
      schedulerName: packer
      containers:
      - name: main
        image: nginx
        resources:
          requests:
            cpu: 200m
