address=$(kubectl get service shop -o jsonpath='{.spec.clusterIP}') || exit 1
curl -sf -m 2 "$address" >/dev/null || { echo "The Service shop does not answer yet."; exit 1; }
