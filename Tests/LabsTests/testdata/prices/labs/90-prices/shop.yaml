apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
data:
  price: "10"
