kind: Pod
name: a
---
kind: Service
name: b
