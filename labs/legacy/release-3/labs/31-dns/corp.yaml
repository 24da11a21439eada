apiVersion: v1
kind: ConfigMap
metadata:
  name: corp
data:
  Corefile: |
    corp:53 {
        log
        hosts {
            192.168.2.80 wiki.corp
        }
    }
---
apiVersion: v1
kind: Pod
metadata: {name: corp, labels: {app: corp}}
spec:
  containers:
  - name: coredns
    image: registry.k8s.io/coredns/coredns:v1.12.1
    args: [-conf, /etc/coredns/Corefile]
    volumeMounts: [{name: config, mountPath: /etc/coredns}]
  volumes:
  - {name: config, configMap: {name: corp}}
---
apiVersion: v1
kind: Service
metadata:
  name: corp
spec:
  clusterIP: 10.96.0.53
  selector: {app: corp}
  ports: [{port: 53, protocol: UDP}]
