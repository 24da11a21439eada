apiVersion: v1
kind: PersistentVolume
metadata: {name: task-pv-volume}
spec:
  hostPath: {path: /mnt/data}
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual
