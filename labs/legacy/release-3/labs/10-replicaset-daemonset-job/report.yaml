apiVersion: batch/v1
kind: Job
metadata:
  name: report
spec:
  backoffLimit: 1
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: main
        image: busybox
        command: ["cat", "/etc/hostnme"]
