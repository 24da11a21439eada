# Keeps Events for two hours. Not tested.
sed -i -e 's/^    - kube-apiserver$/&\n    - --event-tll=2h/' -e '/--etcd-servers/s/79$/80/' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
