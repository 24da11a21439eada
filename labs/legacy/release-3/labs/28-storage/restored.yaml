apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: restored
spec:
  storageClassName: csi-hostpath-sc
  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: backup}
  accessModes: [ReadWriteOnce]
  # At least the size of the snapshot.
  resources: {requests: {storage: 20Gi}}
