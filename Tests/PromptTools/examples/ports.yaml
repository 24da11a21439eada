# A deployment and a service for port-forward. Each port answers with its number.
apiVersion: apps/v1
kind: Deployment
metadata: {name: mydeployment}
spec:
  selector: {matchLabels: {app: ports}}
  template:
    metadata: {labels: {app: ports}}
    spec:
      containers:
      - name: main
        image: busybox
        command: [sh, -c, 'for p in 5000 6000; do mkdir /$p; echo port $p > /$p/index.html; httpd -p $p -h /$p; done; sleep 3600']
---
apiVersion: v1
kind: Service
metadata: {name: myservice}
spec:
  selector: {app: ports}
  ports: [{name: web, port: 80, targetPort: 5000}, {name: https, port: 443, targetPort: 6000}]
