#!/bin/bash
set -euo pipefail

image_of() { kubectl kustomize "/opt/weather/$1" | grep -oP 'image: \K\S+'; }

[ "$(image_of base)" == nginx:1.26 ] || { echo "The base has changed."; exit 1; }
[ "$(image_of overlays/staging)" == nginx:1.27 ] || { echo "The overlay does not give nginx:1.27."; exit 1; }
kubectl -n staging get deploy weather -o jsonpath='{..image}' | grep -F nginx:1.27
