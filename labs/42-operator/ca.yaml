apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: root
spec:
  isCA: true
  commonName: Shop Root CA
  duration: 43800h
  secretName: root-ca
  issuerRef: {name: self-signed}
