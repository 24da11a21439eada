# A pod for attach, exec, cp and debug. Its first container repeats a line; its second is a shell.
apiVersion: v1
kind: Pod
metadata: {name: mypod, labels: {app: mypod}}
spec:
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  containers:
  - {name: app, image: busybox, env: [{name: ME, value: app}], command: [sh, -c, 'while sleep 1; do echo tick; done']}
  - {name: ruby-container, image: ubuntu, env: [{name: ME, value: ruby}], command: [sh], stdin: true}
