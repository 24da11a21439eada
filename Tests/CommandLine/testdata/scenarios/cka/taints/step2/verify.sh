#!/bin/bash
set -e

[ "$(kubectl get node node01 -o jsonpath='{.spec.unschedulable}')" = true ]
kubectl rollout status deployment/mailer --timeout=30s
kubectl get pods -l app=mailer -o wide --no-headers | awk '$7 != "controlplane" { bad = 1 } END { exit bad }'
