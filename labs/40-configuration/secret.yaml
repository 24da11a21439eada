apiVersion: v1
kind: Secret
metadata:
  name: database
data:
  DB_PASSWORD: amFzbWluZS00NzEx
