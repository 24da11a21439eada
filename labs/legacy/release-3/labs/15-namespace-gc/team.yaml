apiVersion: v1
kind: ConfigMap
metadata:
  name: notes
  namespace: team
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders
  namespace: team
  finalizers:
  - example.com/backup
