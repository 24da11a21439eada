apiVersion: v1
kind: ConfigMap
metadata:
  name: cup
data:
  size: medium
