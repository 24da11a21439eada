kubectl delete pod till --now
touch /tmp/closed
