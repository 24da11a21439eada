# Three control-plane nodes with stacked etcd, behind a load balancer.
kind: Profile
firstCommand: draw cluster
machines: [cp1, cp2, cp3, worker1, worker2]
controlPlanes: 3
loadBalancer: lb
spare: cp4
