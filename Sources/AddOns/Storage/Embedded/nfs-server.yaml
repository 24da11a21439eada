apiVersion: v1
kind: Service
metadata: {name: nfs-server, namespace: default}
spec:
  # Nodes mount the volumes, and nodes do not use the cluster's DNS.
  clusterIP: 10.96.0.49
  selector: {app: nfs-server}
  ports:
  - {port: 2049}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: nfs-server, namespace: default}
spec:
  selector:
    matchLabels: {app: nfs-server}
  template:
    metadata:
      labels: {app: nfs-server}
    spec:
      # The data are on this machine's disk.
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
      containers:
      - name: nfs-server
        image: itsthenetwork/nfs-server-alpine
        env: [{name: SHARED_DIRECTORY, value: /exports}]
        volumeMounts: [{name: data, mountPath: /exports}]
      volumes:
      - name: data
        hostPath: {path: /srv/nfs, type: DirectoryOrCreate}
