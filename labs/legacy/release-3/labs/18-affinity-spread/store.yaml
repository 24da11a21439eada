apiVersion: apps/v1
kind: Deployment
metadata:
  name: store
spec:
  replicas: 4
  strategy:
    type: Recreate  # Old pods go first, so they do not count in the spread.
  selector:
    matchLabels:
      app: store
  template:
    metadata:
      labels:
        app: store
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app: store
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: busybox
        command: ["sleep", "9999999"]
