revision=`kubectl get deploy frontend -o jsonpath='{.metadata.annotations.deployment\.kubernetes\.io/revision}'`
test "$revision" -ge 4 && kubectl rollout status deployment/frontend --timeout=10s && echo "done"
