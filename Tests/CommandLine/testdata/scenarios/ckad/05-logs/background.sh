kubectl apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: till
spec:
  terminationGracePeriodSeconds: 1
  volumes:
    - name: logs
      emptyDir: {}
  initContainers:
    - name: shipper
      image: busybox:1.36
      restartPolicy: Always
      command: [sh, -c, 'touch /logs/sales; tail -n +1 -F /logs/sales']
      volumeMounts: [{name: logs, mountPath: /logs}]
  containers:
    - name: till
      image: busybox:1.36
      command: [sh, -c, 'n=0; while true; do n=$((n+1)); echo "sale $n" >> /logs/sales; sleep 5; done']
      volumeMounts: [{name: logs, mountPath: /logs}]
EOF
kubectl wait --for=condition=Ready pod/till --timeout=90s
until kubectl logs till -c shipper | grep -q sale; do sleep 1; done
echo done > /root/.background-done
