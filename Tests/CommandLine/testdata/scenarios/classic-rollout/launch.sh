until kubectl get deployment frontend >/dev/null 2>&1; do sleep 1; done
kubectl rollout status deployment/frontend
