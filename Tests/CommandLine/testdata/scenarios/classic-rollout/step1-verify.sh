[ "$(kubectl get deploy frontend -o jsonpath='{.spec.template.spec.containers[0].image}')" = "nginx:1.27" ] && echo "done"
