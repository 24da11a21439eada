#!/bin/bash
set -euo pipefail

kubectl wait --for=condition=Ready pod/diary --timeout=60s
read -r phase volume < <(kubectl get pvc pages -o jsonpath='{.status.phase} {.spec.volumeName}{"\n"}')
[[ $phase == Bound && $volume =~ ^pvc-[0-9a-f-]{36}$ ]]
kubectl get pv "$volume" -o yaml | grep 'rancher.io/local-path'
kubectl exec diary -- test -s /data/starts
