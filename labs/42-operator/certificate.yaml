apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: shop
spec:
  commonName: shop.example
  dnsNames: [shop.example]
  secretName: shop-tls
  issuerRef: {name: shop-ca}
