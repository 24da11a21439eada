apiVersion: v1
kind: Pod
metadata:
  name: album
spec:
  # A hostPath volume is a directory on one node, so the pod must always run there.
  nodeSelector:
    kubernetes.io/hostname: server5-node1
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: busybox
    command: ["sleep", "999999"]
    volumeMounts:
    - name: data
      mountPath: /data
  volumes:
  - name: data
    persistentVolumeClaim:
      claimName: photos
