apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: task-pv-claim}
spec:
  resources:
    requests: {storage: 3Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual
