apiVersion: v1
kind: ServiceAccount
metadata:
  name: packer
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: packer-as-kube-scheduler
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:kube-scheduler
subjects:
- kind: ServiceAccount
  name: packer
  namespace: default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: packer-as-volume-scheduler
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:volume-scheduler
subjects:
- kind: ServiceAccount
  name: packer
  namespace: default
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: packer
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: packer
  template:
    metadata:
      labels:
        app: packer
    spec:
      serviceAccountName: packer
      containers:
      - name: main
        image: registry.k8s.io/kube-scheduler:v1.36.2
        command: [kube-scheduler, --config=/etc/packer/config.yaml, --v=2]
        volumeMounts:
        - name: config
          mountPath: /etc/packer
      volumes:
      - name: config
        configMap:
          name: packer
