apiVersion: v1
kind: Namespace
metadata: {name: ingress-nginx}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: ingress-nginx, namespace: ingress-nginx}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: ingress-nginx}
rules:
- apiGroups: [""]
  resources: [services, secrets, configmaps]
  verbs: [list, watch]
- apiGroups: ["discovery.k8s.io"]
  resources: [endpointslices]
  verbs: [list, watch]
- apiGroups: ["networking.k8s.io"]
  resources: [ingresses, ingressclasses]
  verbs: [list, watch]
- apiGroups: ["networking.k8s.io"]
  resources: [ingresses/status]
  verbs: [patch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: ingress-nginx}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ingress-nginx}
subjects:
- {kind: ServiceAccount, name: ingress-nginx, namespace: ingress-nginx}
---
# Settings for all Ingresses of this controller.
apiVersion: v1
kind: ConfigMap
metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
---
# A stand-in without webhooks, which guides delete or wait for.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: ingress-nginx-admission}
---
# ingress-nginx makes this check in its webhook. The policy runs once for each stored Ingress of the namespace, as `params`.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: ingress-nginx-admission}
spec:
  paramKind: {apiVersion: networking.k8s.io/v1, kind: Ingress}
  matchConstraints:
    resourceRules:
    - {apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [ingresses]}
  variables:
  # The hosts and paths that both Ingresses have.
  - name: repeated
    expression: >-
      object.spec.?rules.orValue([]).map(r, r.?http.?paths.orValue([]).map(p,
        dyn(params).spec.?rules.orValue([]).exists(q, r.?host == q.?host && q.?http.?paths.orValue([]).exists(o,
          p.?path.orValue('/') == o.?path.orValue('/') && p.pathType == o.pathType)),
        [r.?host.orValue('_'), p.?path.orValue('/')])).flatten()
  - name: areOwn
    expression: >-
      [dyn(object), dyn(params)].all(i,
        i.spec.?ingressClassName.orValue(i.metadata.?annotations[?'kubernetes.io/ingress.class'].orValue('')) in ['nginx'])
  - name: canaries
    expression: >-
      [dyn(object), dyn(params)].filter(i,
        i.metadata.?annotations[?'nginx.ingress.kubernetes.io/canary'].orValue('') in ['true', 'True', 'TRUE', 't', 'T', '1'])
  validations:
  # One canary may repeat a path. Most pairs repeat none, so classes and annotations are read last.
  - expression: >-
      object.metadata.name == params.metadata.name || size(variables.repeated) == 0
      || !variables.areOwn || size(variables.canaries) == 1
    messageExpression: >-
      'host "' + variables.repeated[0][0] + '" and path "' + variables.repeated[0][1]
      + '" is already defined in ingress ' + request.namespace + '/' + params.metadata.name
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: ingress-nginx-admission}
spec:
  policyName: ingress-nginx-admission
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
  validationActions: [Deny]
---
# An Ingress with ingressClassName: nginx belongs to this controller.
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx}
spec: {controller: k8s.io/ingress-nginx}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ingress-nginx-controller
  namespace: ingress-nginx
  labels: {app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/instance: ingress-nginx, app.kubernetes.io/component: controller}
spec:
  selector:
    matchLabels: {app: ingress-nginx-controller}
  template:
    metadata:
      labels: {app: ingress-nginx-controller, app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/instance: ingress-nginx, app.kubernetes.io/component: controller}
    spec:
      serviceAccountName: ingress-nginx
      containers:
      - name: controller
        image: registry.k8s.io/ingress-nginx/controller:v1.13.3
        args:
        - --controller-class=k8s.io/ingress-nginx
        - --configmap=ingress-nginx/ingress-nginx-controller
        - --publish-service=ingress-nginx/ingress-nginx-controller
        ports: [{name: http, containerPort: 80}, {name: https, containerPort: 443}]
---
apiVersion: v1
kind: Service
metadata:
  name: ingress-nginx-controller
  namespace: ingress-nginx
  labels: {app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/instance: ingress-nginx, app.kubernetes.io/component: controller}
spec:
  type: LoadBalancer
  # Only the controller's node accepts outside clients, and keeps their address.
  externalTrafficPolicy: Local
  selector: {app: ingress-nginx-controller}
  ports:
  - {name: http, port: 80, nodePort: 30080}
  - {name: https, port: 443, nodePort: 30443}
