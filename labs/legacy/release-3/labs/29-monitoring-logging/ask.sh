# sh ask.sh 'QUERY': asks Prometheus with its own client.
kubectl exec -n monitoring deploy/prometheus -- \
  promtool query instant http://localhost:9090 "$*"
