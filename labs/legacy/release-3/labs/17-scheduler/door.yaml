apiVersion: apps/v1
kind: Deployment
metadata:
  name: door
spec:
  replicas: 3
  selector:
    matchLabels:
      app: door
  template:
    metadata:
      labels:
        app: door
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: busybox
        command: ["sleep", "9999999"]
        ports:
        - containerPort: 8080
          hostPort: 8080
