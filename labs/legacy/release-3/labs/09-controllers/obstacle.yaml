apiVersion: v1
kind: ResourceQuota
metadata:
  name: small
spec:
  hard:
    pods: "3"
