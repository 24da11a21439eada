apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: client
rules:
- apiGroups: [""]
  resources: ["pods"]
  verbs: ["get", "list"]
- apiGroups: ["apps"]
  resources: ["deployments", "deployments/scale"]
  verbs: ["get", "patch"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: client
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: client
subjects:
- kind: ServiceAccount
  name: default
  namespace: default
---
apiVersion: v1
kind: Pod
metadata:
  name: client
spec:
  containers:
  - name: main
    image: bitnami/kubectl:1.36.2
    command: ["sleep", "infinity"]
