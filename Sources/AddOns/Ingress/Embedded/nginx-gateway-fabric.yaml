# The add-on gateway-api must be installed first.
apiVersion: v1
kind: Namespace
metadata: {name: nginx-gateway}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: nginx-gateway, namespace: nginx-gateway}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: nginx-gateway}
rules:
- apiGroups: [""]
  resources: [namespaces, services, secrets]
  verbs: [list, watch]
- apiGroups: ["discovery.k8s.io"]
  resources: [endpointslices]
  verbs: [list, watch]
- apiGroups: ["gateway.networking.k8s.io"]
  resources: [gatewayclasses, gateways, httproutes, grpcroutes, referencegrants]
  verbs: [list, watch]
- apiGroups: ["gateway.networking.k8s.io"]
  resources: [gatewayclasses/status, gateways/status, httproutes/status]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: nginx-gateway}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nginx-gateway}
subjects:
- {kind: ServiceAccount, name: nginx-gateway, namespace: nginx-gateway}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nginx-gateway
  namespace: nginx-gateway
  labels: {app.kubernetes.io/name: nginx-gateway, app.kubernetes.io/instance: nginx-gateway}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: nginx-gateway, app.kubernetes.io/instance: nginx-gateway}
  template:
    metadata:
      labels: {app.kubernetes.io/name: nginx-gateway, app.kubernetes.io/instance: nginx-gateway}
    spec:
      serviceAccountName: nginx-gateway
      containers:
      - name: nginx-gateway
        image: ghcr.io/nginx/nginx-gateway-fabric:1.6.2
        args:
        - --gateway-ctlr-name=gateway.nginx.org/nginx-gateway-controller
        - --service=nginx-gateway
        env:
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports: [{name: http, containerPort: 80}, {name: https, containerPort: 443}]
---
# A listener with another port needs an entry here.
apiVersion: v1
kind: Service
metadata:
  name: nginx-gateway
  namespace: nginx-gateway
  labels: {app.kubernetes.io/name: nginx-gateway, app.kubernetes.io/instance: nginx-gateway}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector: {app.kubernetes.io/name: nginx-gateway, app.kubernetes.io/instance: nginx-gateway}
  ports:
  - {name: http, port: 80}
  - {name: https, port: 443}
---
# A Gateway with gatewayClassName: nginx belongs to this controller.
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: nginx}
spec: {controllerName: gateway.nginx.org/nginx-gateway-controller}
