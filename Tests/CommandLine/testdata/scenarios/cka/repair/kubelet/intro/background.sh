#!/bin/bash
set -ex

ssh -o StrictHostKeyChecking=no node01 bash -s <<'EOF'
sed -i 's#/pki/ca.crt#/pki/ca-2019.crt#' /var/lib/kubelet/config.yaml
systemctl disable --now kubelet
EOF

timeout 90 bash -c 'until kubectl get node node01 | grep -q NotReady; do sleep 3; done'
touch /tmp/setup-finished
