# A pod
apiVersion: v1
kind: Pod
metadata:
  name: web # its name
  labels:
    app: "web"
    tier-name: 'front'
    app.kubernetes.io/version: "1.10"
spec:
  # who runs
  containers:
  - name: nginx
    image: nginx:1.25
    args: [a, "b c", 3]
    ports:
    - containerPort: 80
    - containerPort: 443
  - name: helper
    image: busybox
    command:
    - sh
    - |
      echo one
      echo two
  hostNetwork: false
  nodeName:
  volumes: []
