apiVersion: v1
kind: Pod
metadata:
  name: envar-demo
  labels: {purpose: demonstrate-envars}
spec:
  containers:
  - name: envar-demo-container
    image: nginx
    env:
    - {name: DEMO_GREETING, value: Good morning}
    - {name: DEMO_FAREWELL, value: Good night}
