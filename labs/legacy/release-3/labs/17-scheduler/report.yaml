apiVersion: v1
kind: Pod
metadata:
  name: report
spec:
  nodeSelector:
    team: data
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: busybox
    command: ["sleep", "9999999"]
    ports:
    - containerPort: 8080
      hostPort: 8080
