# sh mode.sh MODE [VERSION]: restarts kube-proxy in another mode.
if [ -z "$1" ]; then echo "usage: sh mode.sh MODE [VERSION]"; exit 2; fi
k="kubectl -n kube-system"
$k get configmap kube-proxy -o yaml | sed "s/mode: .*/mode: $1/" | $k replace -f -
if [ -n "$2" ]; then
  $k set image ds/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:$2
fi
# kube-proxy reads its configuration only at its start.
$k delete pods -l k8s-app=kube-proxy
sleep 10
$k get pods -l k8s-app=kube-proxy
