#!/bin/bash
kubectl get service kiosk > /dev/null || exit 1

for host in 172.30.1.2 172.30.2.2 node01; do
  code=000
  for attempt in {1..5}; do
    code=$(curl -s -o /dev/null -m 2 -w '%{http_code}' "http://$host:30080")
    [ "$code" = 200 ] && continue 2
    sleep 1
  done
  echo "$host:30080 gave $code after $attempt attempts"
  exit 1
done
