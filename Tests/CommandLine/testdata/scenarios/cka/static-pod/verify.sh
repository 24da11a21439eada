#!/bin/bash
set -euo pipefail

if ! ssh -o StrictHostKeyChecking=no root@172.30.2.2 'grep -rqs beacon /etc/kubernetes/manifests'; then
  echo "node01 has no manifest for the beacon"
  exit 1
fi
kubectl wait --for=create pod/beacon-node01 --timeout=40s
kubectl wait --for=jsonpath='{.status.phase}'=Running pod/beacon-node01 --timeout=30s
[[ $(kubectl get pod beacon-node01 -o jsonpath='{.metadata.ownerReferences[0].kind}') == Node ]]
