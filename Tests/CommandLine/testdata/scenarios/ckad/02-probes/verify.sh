#!/bin/bash
set -Eeuo pipefail

path=$(kubectl get deploy tickets -o yaml | yq '.spec.template.spec.containers[0].readinessProbe.httpGet.path // ""')
case $path in
  "") echo "The probe is gone."; exit 1 ;;
  /healthz) echo "The probe still asks for $path."; exit 1 ;;
esac
kubectl rollout status deploy/tickets --timeout=45s
