echo "Starting three Pods..."; while ! ls /opt/.ready > /dev/null 2>&1; do sleep 1; done; clear; kubectl -n bank get pods --show-labels
