#!/bin/bash
set -e
kubectl wait pod board --for condition=ready --timeout 30s

file=$(mktemp /opt/notices/check-XXXXXX)
trap 'rm -f "$file"' EXIT
chmod 644 "$file"
date +%s%N > "$file"

ip=$(kubectl get pod board -o custom-columns=:status.podIP --no-headers)
curl -sf "http://$ip/${file##*/}" | cmp - "$file"

if kubectl exec board -- touch /usr/share/nginx/html/index.html 2> /dev/null; then
  echo "The Pod can write to the folder."
  exit 1
fi
