#!/bin/bash
output=$(kubectl -n clinic create --dry-run=server -f - 2>&1 <<EOF
apiVersion: v1
kind: Pod
metadata:
  name: probe
spec:
  containers:
  - name: probe
    image: busybox:1.36
EOF
)

if [[ $output != *Forbidden*'violates PodSecurity "restricted'* ]]; then
  cat <<EOF
An ordinary Pod should be rejected. The API server said:
  $output
EOF
  exit 1
fi
