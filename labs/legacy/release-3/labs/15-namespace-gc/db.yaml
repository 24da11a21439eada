apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: db
spec:
  replicas: 1
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
      finalizers:
      - example.com/backup
    spec:
      containers:
      - name: main
        image: nginx
