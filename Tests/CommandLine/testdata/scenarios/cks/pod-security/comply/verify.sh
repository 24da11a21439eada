#!/bin/bash
set -o errexit -o nounset -o pipefail

kubectl -n clinic wait --for=condition=Ready pod/records --timeout=30s
kubectl get ns clinic --show-labels | grep -q enforce=restricted
[ "$(kubectl -n clinic exec records -- id -u)" -eq 10001 ]
