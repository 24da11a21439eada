# Machines without a cluster. There are enough of them for three control-plane nodes behind a load balancer.
kind: Profile
firstCommand: ssh worker1 hostname
machines: [cp1, cp2, cp3, worker1, worker2]
loadBalancer: lb
bare: true
system: ubuntu
