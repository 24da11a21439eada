#!/bin/bash
set -uo pipefail

kubectl -n library rollout status deploy/catalog --timeout=30s > /dev/null || exit 1
addresses=$(kubectl -n library get endpointslices -l kubernetes.io/service-name=catalog -o json |
  jq '[.items[].endpoints[]?.addresses[]] | length')
if [ "$addresses" -eq 0 ]; then
  echo "The Service selects no Pod."
  exit 1
fi

page=$(kubectl run "probe-$RANDOM" --rm -i --quiet --restart=Never --image=busybox:1.36 -- \
  wget -qO- -T 3 http://catalog.library.svc.cluster.local 2>&1)
grep -q 'Welcome to nginx' <<< "$page" || { echo "The Service has endpoints, but: $page"; exit 1; }
