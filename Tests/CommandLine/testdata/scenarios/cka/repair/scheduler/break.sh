#!/bin/bash
exec >> /var/log/scenario-setup.log 2>&1
set -euo pipefail
trap 'echo "set-up failed in line $LINENO"' ERR

manifest=/etc/kubernetes/manifests/kube-scheduler.yaml
sed -i '/- kube-scheduler$/a\    - --leader-elekt=true' "$manifest"

for _ in $(seq 1 30); do
  crictl ps -a --name kube-scheduler --state exited -q | grep -q . &&
    [ -z "$(crictl ps --name kube-scheduler -q)" ] && break
  sleep 2
done

kubectl create deployment reports --image=nginx:alpine
mkdir -p /var/run/scenario && date > /var/run/scenario/done
