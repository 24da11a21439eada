apiVersion: v1
kind: Pod
metadata:
  name: wish
spec:
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 80
        preference:
          matchExpressions:
          - key: zone
            operator: In
            values: [north]
      - weight: 20
        preference:
          matchExpressions:
          - key: zone
            operator: In
            values: [west]
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: busybox
    command: ["sleep", "9999999"]
