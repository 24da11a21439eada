apiVersion: v1
kind: Pod
metadata:
  name: album
spec:
  volumes:
  - name: photos
    persistentVolumeClaim:
      claimName: photos
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: busybox
    command: ["sleep", "9999999"]
    volumeMounts:
    - name: photos
      mountPath: /photos
