apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
data:
  default.conf: |
    server {
      listen 443 ssl;
      ssl_certificate /etc/tls/tls.crt;
      ssl_certificate_key /etc/tls/tls.key;
      location / { return 200 "The shop is open.\n"; }
    }
---
apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels: {app: shop}
spec:
  containers:
  - name: shop
    image: nginx:1.29
    volumeMounts:
    - {name: config, mountPath: /etc/nginx/conf.d}
    - {name: tls, mountPath: /etc/tls}
  volumes:
  - name: config
    configMap: {name: shop}
  - name: tls
    secret: {secretName: shop-tls}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: {app: shop}
  ports:
  - port: 443
