apiVersion: v1
kind: Pod
metadata:
  name: one
spec:
  nodeName: server6-node2
  # The pod stays even while its node is not ready.
  tolerations:
  - operator: Exists
  containers:
  - name: nginx
    image: nginx
