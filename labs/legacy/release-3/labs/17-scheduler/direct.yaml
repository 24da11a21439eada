apiVersion: v1
kind: Pod
metadata:
  name: direct
spec:
  nodeName: server6-node2
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: busybox
    command: ["sleep", "9999999"]
    resources:
      requests:
        cpu: 6
