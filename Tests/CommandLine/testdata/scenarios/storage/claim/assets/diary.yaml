apiVersion: v1
kind: Pod
metadata:
  name: diary
spec:
  securityContext:
    runAsUser: 1000
  containers:
    - name: diary
      image: busybox:1.36
      command: ["sh", "-c", "date >> /data/starts; sleep 3600"]
      volumeMounts:
        - name: data
          mountPath: /data
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: CHANGE_ME
