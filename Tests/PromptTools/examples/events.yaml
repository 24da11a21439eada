apiVersion: v1
kind: Event
metadata: {name: first, namespace: default}
involvedObject: {apiVersion: v1, kind: Pod, name: web-pod-13je7, namespace: default}
type: Normal
reason: Example
message: the earlier one
firstTimestamp: "2020-01-02T03:04:05Z"
lastTimestamp: "2020-01-02T03:04:05Z"
---
apiVersion: v1
kind: Event
metadata: {name: another, namespace: default}
involvedObject: {apiVersion: v1, kind: Pod, name: other, namespace: default}
type: Warning
reason: Example
message: the later one
count: 3
firstTimestamp: "2020-01-02T03:04:05Z"
lastTimestamp: "2020-02-02T03:04:05Z"
---
apiVersion: v1
kind: Event
metadata: {name: elsewhere, namespace: kube-public}
involvedObject: {apiVersion: v1, kind: Pod, name: other, namespace: kube-public}
type: Normal
reason: Example
message: in another namespace
firstTimestamp: "2020-03-02T03:04:05Z"
lastTimestamp: "2020-03-02T03:04:05Z"
