apiVersion: v1
kind: Pod
metadata:
  name: downward-two
  labels:
    tier: gold
spec:
  containers:
  - name: main
    image: busybox
    command: ["sleep", "9999"]
    resources:
      requests:
        cpu: 15m
        memory: 500Ki
      limits:
        cpu: 100m
        memory: 8Mi
  - name: reader
    image: busybox
    command: ["sleep", "9999"]
    env:
    - name: TIER
      valueFrom:
        fieldRef:
          fieldPath: metadata.labels['tier']
    volumeMounts:
    - name: downward
      mountPath: /etc/downward
  volumes:
  - name: downward
    downwardAPI:
      items:
      - path: "labels"
        fieldRef:
          fieldPath: metadata.labels
      - path: "mainCpuLimitMilliCores"
        resourceFieldRef:
          containerName: main
          resource: limits.cpu
          divisor: 1m
      - path: "mainMemoryRequestKibibytes"
        resourceFieldRef:
          containerName: main
          resource: requests.memory
          divisor: 1Ki
