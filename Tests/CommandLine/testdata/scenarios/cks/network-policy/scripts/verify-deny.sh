#!/bin/bash
kubectl -n bank get netpol -o json | jq -e '.items | map(select(.spec.podSelector == {})) | length > 0' > /dev/null || {
  echo "No policy selects all Pods."
  exit 1
}
if kubectl -n bank exec visitor -- wget -q -T 2 -O /dev/null ledger; then
  echo "The visitor still reaches the ledger."
  exit 1
fi
