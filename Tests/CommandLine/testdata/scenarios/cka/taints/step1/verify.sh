#!/bin/bash
set -e

kubectl get node controlplane -o jsonpath='{.spec.taints[*].key}' | grep -q node-role.kubernetes.io/control-plane
kubectl wait --for=condition=Ready pod/auditor --timeout=30s
kubectl get pod auditor -o json | jq -e '.spec.nodeName == "controlplane" and
  any(.spec.tolerations[]; .key == "node-role.kubernetes.io/control-plane")'
