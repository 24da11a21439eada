kubectl create deployment frontend --image=nginx:1.26 --replicas=2
