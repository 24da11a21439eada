# A stand-in: the pods of this cluster keep Calico's network.
apiVersion: v1
kind: Namespace
metadata: {name: kube-flannel}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kube-flannel-ds, namespace: kube-flannel}
spec:
  selector:
    matchLabels: {app: flannel}
  template:
    metadata:
      labels: {app: flannel}
    spec:
      hostNetwork: true
      tolerations: [{operator: Exists}]
      containers:
      - {name: kube-flannel, image: "ghcr.io/flannel-io/flannel:v0.27.4"}
