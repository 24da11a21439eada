#!/bin/bash
if grep -q leader-elekt /etc/kubernetes/manifests/kube-scheduler.yaml; then
  echo "The cause is still there."
  exit 1
fi

deadline=$((SECONDS + 90))
while ((SECONDS < deadline)); do
  ready=$(kubectl get deployment reports -o jsonpath='{.status.readyReplicas}')
  [[ $ready -ge 1 ]] && exit 0
  sleep 3
done
echo "reports has no ready Pod."
exit 1
