replicaCount: 1

image:
  repository: %IMAGE%
  # Empty means the appVersion of Chart.yaml.
  tag: ""
  pullPolicy: IfNotPresent

# Replaces RELEASE-CHART as the name of the objects.
fullnameOverride: ""

containerPort: %PORT%
service:
  type: %SERVICE_TYPE%
  port: %PORT%

# Variables of the container, kept in a Secret.
secretEnv: {}

serviceAccount:
  create: true
  # Empty means the name of the other objects.
  name: ""

ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
  - host: chart-example.local
    paths:
    - path: /
      pathType: ImplementationSpecific
  tls: []

autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80

resources: {}
nodeSelector: {}
tolerations: []
affinity: {}
podAnnotations: {}
