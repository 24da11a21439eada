#!/usr/bin/env bash
set -euo pipefail
overlay=${1:?usage: $(basename "$0") OVERLAY}

kubectl create namespace "$overlay" --dry-run=client -o yaml | kubectl apply -f -
kubectl apply -k "/opt/weather/overlays/$overlay"
