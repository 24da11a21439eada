#!/bin/bash
set -euo pipefail
export KUBECONFIG=/etc/kubernetes/admin.conf

kubectl create namespace ci
kubectl -n ci create serviceaccount watcher
kubectl create clusterrolebinding temporary-fix --clusterrole=cluster-admin --serviceaccount=ci:watcher
