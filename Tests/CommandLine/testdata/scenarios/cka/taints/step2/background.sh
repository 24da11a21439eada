#!/bin/bash
set -e

kubectl create deployment mailer --image=nginx:alpine
kubectl rollout status deployment/mailer --timeout=60s
kubectl taint node controlplane node-role.kubernetes.io/control-plane:NoSchedule-
touch /tmp/.step2
