apiVersion: v1
kind: Namespace
metadata: {name: cert-manager}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: cert-manager, namespace: cert-manager}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cert-manager}
rules:
- apiGroups: [cert-manager.io]
  resources: [certificates, certificaterequests, issuers, clusterissuers]
  verbs: [get, list, watch]
- apiGroups: [cert-manager.io]
  resources: [certificaterequests]
  verbs: [create, delete]
- apiGroups: [cert-manager.io]
  resources: [certificates/status, certificates/finalizers, certificaterequests/status, issuers/status, clusterissuers/status]
  verbs: [update]
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, watch, create, update, delete]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [list, watch]
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [list, watch]
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: cert-manager}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cert-manager}
subjects:
- {kind: ServiceAccount, name: cert-manager, namespace: cert-manager}
---
# Issues and renews the certificates.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cert-manager
  namespace: cert-manager
  labels: {app: cert-manager, app.kubernetes.io/instance: cert-manager, app.kubernetes.io/name: cert-manager}
spec:
  selector:
    matchLabels: {app.kubernetes.io/instance: cert-manager, app.kubernetes.io/name: cert-manager}
  template:
    metadata:
      labels: {app: cert-manager, app.kubernetes.io/instance: cert-manager, app.kubernetes.io/name: cert-manager}
    spec:
      serviceAccountName: cert-manager
      containers:
      - name: cert-manager-controller
        image: quay.io/jetstack/cert-manager-controller:v1.19.1
        args: [--cluster-resource-namespace=cert-manager]
---
# A stand-in. The real one copies CA certificates into webhook configurations.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cert-manager-cainjector
  namespace: cert-manager
  labels: {app: cainjector, app.kubernetes.io/instance: cert-manager, app.kubernetes.io/name: cainjector}
spec:
  selector:
    matchLabels: {app.kubernetes.io/instance: cert-manager, app.kubernetes.io/name: cainjector}
  template:
    metadata:
      labels: {app: cainjector, app.kubernetes.io/instance: cert-manager, app.kubernetes.io/name: cainjector}
    spec:
      automountServiceAccountToken: false
      containers:
      - name: cert-manager-cainjector
        image: quay.io/jetstack/cert-manager-cainjector:v1.19.1
---
# A stand-in. The real one validates cert-manager's objects; here the rules of the schemas do.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cert-manager-webhook
  namespace: cert-manager
  labels: {app: webhook, app.kubernetes.io/instance: cert-manager, app.kubernetes.io/name: webhook}
spec:
  selector:
    matchLabels: {app.kubernetes.io/instance: cert-manager, app.kubernetes.io/name: webhook}
  template:
    metadata:
      labels: {app: webhook, app.kubernetes.io/instance: cert-manager, app.kubernetes.io/name: webhook}
    spec:
      automountServiceAccountToken: false
      containers:
      - name: cert-manager-webhook
        image: quay.io/jetstack/cert-manager-webhook:v1.19.1
