#!/bin/sh
while [ ! -f /root/tickets.yaml ]; do sleep 1; done
kubectl apply -f /root/tickets.yaml
