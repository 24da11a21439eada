apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels: {app: shop}
spec:
  containers:
  - name: shop
    image: nginx:1.29
    # At each start, the container creates the two files that its probes request.
    workingDir: /usr/share/nginx/html
    command: [sh, -c, 'touch ready alive; exec nginx -g "daemon off;"']
    env:
    - name: THEME
      valueFrom:
        configMapKeyRef: {name: settings, key: theme}
    volumeMounts:
    - {name: settings, mountPath: /etc/settings}
    readinessProbe:
      httpGet: {path: /ready, port: 80}
      initialDelaySeconds: 2
      periodSeconds: 5
      failureThreshold: 2
    livenessProbe:
      httpGet: {path: /alive, port: 80}
      initialDelaySeconds: 2
      periodSeconds: 5
      failureThreshold: 2
  volumes:
  - name: settings
    configMap: {name: settings}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: {app: shop}
  ports:
  - port: 80
