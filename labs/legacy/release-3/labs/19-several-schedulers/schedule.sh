# A scheduler called by-hand. It runs once; a real one watches for ever.
names() { kubectl get "$@" -o jsonpath='{.items[*].metadata.name}'; }
waiting=spec.schedulerName=by-hand,spec.nodeName=

for pod in $(names pods --field-selector $waiting); do
  # Filter: only workers. Score: the fewer pods, the better.
  best=$(for node in $(names nodes -l '!node-role.kubernetes.io/control-plane'); do
    echo "$(names pods --field-selector spec.nodeName=$node | wc -w) $node"
  done | sort -n | head -n 1 | cut -d' ' -f2)
  echo "$pod goes to $best"
  kubectl create -f - <<END
apiVersion: v1
kind: Binding
metadata:
  name: $pod
target:
  kind: Node
  name: $best
END
done
