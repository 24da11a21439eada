apiVersion: example.com/v1
kind: Website
metadata:
  name: hello
spec:
  text: Welcome
