#!/bin/bash
set -e
kubectl create ns bank
until kubectl -n bank get sa default &> /dev/null; do sleep 1; done
kubectl -n bank run ledger --image=nginx:alpine --labels=app=ledger --port=80 --expose
for name in teller visitor; do
  kubectl -n bank run $name --image=busybox:1.36 --labels=app=$name --command -- sleep 3600
done
kubectl -n bank wait --for=condition=Ready pod --all --timeout=90s
touch /opt/.ready
