apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: shared
spec:
  selector:
    matchLabels: {app: shared}
  template:
    metadata:
      labels: {app: shared}
    spec:
      containers:
      - name: main
        image: busybox
        command: [sh, -c, "touch /data/$NODE; sleep 365d"]
        env:
        - name: NODE
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        volumeMounts: [{name: data, mountPath: /data}]
      volumes:
      - name: data
        nfs: {server: 10.96.0.49, path: /}
