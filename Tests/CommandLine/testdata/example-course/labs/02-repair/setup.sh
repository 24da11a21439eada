set -e
kubectl run shop --image=nginx --labels=app=shop
kubectl create service clusterip shop --tcp=80
kubectl set selector service shop app=store
kubectl wait --for=condition=Ready pod/shop
