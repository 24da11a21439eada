apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed, namespace: shop}
spec:
  # All pods of this namespace...
  podSelector: {}
  ingress:
  # ...accept connections only from its own pods.
  - from: [{podSelector: {}}]
