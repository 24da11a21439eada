#!/bin/bash
set -euo pipefail

diff -u - <(kubectl get pvc pages -o json |
  jq -r '.spec | .storageClassName, .accessModes[], .resources.requests.storage') <<EOF
local-path
ReadWriteOnce
100Mi
EOF
