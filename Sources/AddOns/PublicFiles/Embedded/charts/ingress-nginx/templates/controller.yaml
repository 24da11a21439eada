{{- $set := .Values.controller }}
{{- $fullname := include "kubarium.fullname" . }}
{{- $name := print $fullname "-controller" | trunc 63 | trimSuffix "-" }}
{{- $nodes := merge (dict) $set.nodeSelector (dict "kubernetes.io/os" "linux") }}
{{- include "kubarium.account" (list . $fullname) }}
- {apiGroups: [""], resources: [services, secrets, configmaps], verbs: [list, watch]}
- {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
- {apiGroups: [networking.k8s.io], resources: [ingresses, ingressclasses], verbs: [list, watch]}
- {apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [patch]}
- {apiGroups: [""], resources: [events], verbs: [create, patch]}
---
{{ include "kubarium.workload" (list . $name (merge (dict "replicas" $set.replicaCount "nodeSelector" $nodes) (omit $set "replicas" "priorityClassName"))) }}
      - name: controller
        {{- with $set.image }}
        image: {{ .registry }}/{{ .image }}:{{ .tag | default (print "v" $.Chart.AppVersion) }}{{ with .digest }}@{{ . }}{{ end }}
        imagePullPolicy: {{ .pullPolicy }}
        {{- end }}
        args:
        - --controller-class={{ $set.ingressClassResource.controllerValue }}
        - --configmap={{ .Release.Namespace }}/{{ $name }}
        {{- if and $set.publishService.enabled $set.service.enabled }}
        - --publish-service={{ $set.publishService.pathOverride | default (print .Release.Namespace "/" $name) }}
        {{- end }}
        {{- if $set.watchIngressWithoutClass }}
        - --watch-ingress-without-class=true
        {{- end }}
        {{- if $set.scope.enabled }}
        - --watch-namespace={{ $set.scope.namespace | default .Release.Namespace }}
        {{- end }}
        {{- range $flag, $value := $set.extraArgs }}
        - --{{ $flag }}{{ if not (has $value (list "" nil)) }}={{ $value }}{{ end }}
        {{- end }}
        ports:
        {{- range $scheme, $port := dict "http" 80 "https" 443 }}
        - name: {{ $scheme }}
          containerPort: {{ $port }}
          {{- if $set.hostPort.enabled }}
          hostPort: {{ get $set.hostPort.ports $scheme }}
          {{- end }}
        {{- end }}
        {{- include "kubarium.fields" (list 8 (pick $set "resources")) }}
---
apiVersion: v1
kind: ConfigMap
{{ include "kubarium.metadata" (list . $name) }}
data:
  {{- range $key, $value := $set.config }}
  {{ $key }}: {{ quote $value }}
  {{- end }}
{{- if $set.service.enabled }}
---
{{ include "kubarium.service" (list . $name (pick $set.service "type" "annotations" "externalTrafficPolicy" "externalIPs" "loadBalancerIP")) }}
  ports:
  {{- range $scheme, $isOn := dict "http" $set.service.enableHttp "https" $set.service.enableHttps }}
  {{- if $isOn }}
  - name: {{ $scheme }}
    port: {{ get $set.service.ports $scheme }}
    targetPort: {{ get $set.service.targetPorts $scheme }}
    appProtocol: {{ $scheme }}
    {{- with and (ne $set.service.type "ClusterIP") (get $set.service.nodePorts $scheme) }}
    nodePort: {{ . }}
    {{- end }}
  {{- end }}
  {{- end }}
{{- end }}
{{- if $set.ingressClassResource.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
{{ include "kubarium.clusterMetadata" (list . $set.ingressClassResource.name) }}
  {{- if $set.ingressClassResource.default }}
  annotations: {ingressclass.kubernetes.io/is-default-class: "true"}
  {{- end }}
spec:
  controller: {{ $set.ingressClassResource.controllerValue }}
{{- end }}
{{- if $set.admissionWebhooks.enabled }}
---
# A stand-in without webhooks, which guides delete or wait for.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
{{ include "kubarium.clusterMetadata" (list . (print $fullname "-admission")) }}
---
# ingress-nginx makes this check in its webhook. The policy runs once for each stored Ingress of the namespace, as `params`.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
{{ include "kubarium.clusterMetadata" (list . (print $fullname "-admission")) }}
spec:
  paramKind: {apiVersion: networking.k8s.io/v1, kind: Ingress}
  matchConstraints:
    {{- if $set.scope.enabled }}
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ $set.scope.namespace | default .Release.Namespace | quote }} }
    {{- end }}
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
        i.spec.?ingressClassName.orValue(i.metadata.?annotations[?'kubernetes.io/ingress.class'].orValue('')) in ['{{ $set.ingressClassResource.name }}'{{ if $set.watchIngressWithoutClass }}, ''{{ end }}])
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
{{ include "kubarium.clusterMetadata" (list . (print $fullname "-admission")) }}
spec:
  policyName: {{ $fullname }}-admission
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
  validationActions: [Deny]
{{- end }}
