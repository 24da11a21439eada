#!/bin/bash
kubectl create namespace payroll
kubectl -n payroll create secret generic database --from-literal=password="$(openssl rand -hex 8)"
mkdir -p /opt/answers

cat >> /root/.bashrc <<'EOF'
export ANSWERS=/opt/answers
alias kp='kubectl -n payroll'
source <(kubectl completion bash)
complete -o default -F __start_kubectl kp
EOF
touch /tmp/background-finished
