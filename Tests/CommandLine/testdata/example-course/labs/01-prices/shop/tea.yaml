apiVersion: v1
kind: ConfigMap
metadata:
  name: tea
data:
  price: "10"
