#!/usr/bin/env bash
# Makes this machine a node of the control plane that real.sh has started: containerd, a kubelet and a
# kube-proxy, with BusyBox as the only image. Root only; real.sh needs the flags
# `--bind-address 0.0.0.0 --advertise-address` and an address of this machine.
#
# Usage: Scripts/compare/node.sh FOLDER            as real.sh was given it; `pids` there gets more lines
#        Scripts/compare/node.sh FOLDER --clean    takes away what the node has left, once it is stopped
#
# With NGINX, the path of Debian's nginx, registry.py stands in for Docker Hub, on port 5000 of loopback.
# With CGROUP, a control group that exists, the pods' groups are made below it.
#
# From Debian: containerd, containernetworking-plugins, busybox-static, iptables, openssl.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
folder=$(cd "$1" && pwd)
programs=${PROGRAMS:-${XDG_CACHE_HOME:-$HOME/.cache}/kubarium-compare/bin}
cd "$folder"

if [ "${2:-}" = --clean ]; then
    # The containers outlive containerd, and what they had mounted outlives them.
    pkill -KILL -f "containerd-shim.*$folder/containerd.sock" || :
    awk -v folder="$folder/" 'index($2, folder) == 1 { print $2 }' /proc/mounts | sort -r | xargs -r umount -l
    ip link delete kubarium0 2>/dev/null || :
    exit
fi

address=$(ip -4 route get 192.0.2.1 | sed -n 's/.* src \([0-9.]*\).*/\1/p')
server=$(sed -n 's/.*server: "\([^"]*\)".*/\1/p' admin.conf)
. "$here/parts.sh"

mkdir -p cni
cat >cni/10-bridge.conflist <<END
{"cniVersion": "0.4.0", "name": "bridge", "plugins": [
  {"type": "bridge", "bridge": "kubarium0", "isGateway": true, "ipMasq": true, "hairpinMode": true,
   "ipam": {"type": "host-local", "dataDir": "$folder/addresses",
            "ranges": [[{"subnet": "10.88.0.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
  {"type": "portmap", "capabilities": {"portMappings": true}}]}
END
cat >containerd.toml <<END
version = 2
root = "$folder/containerd"
state = "$folder/containerd-state"
[grpc]
  address = "$folder/containerd.sock"
[plugins."io.containerd.internal.v1.opt"]
  path = "$folder/containerd-opt"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "registry.k8s.io/pause:3.10"
  [plugins."io.containerd.grpc.v1.cri".registry]
    config_path = "$folder/registries"
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/usr/lib/cni"
    conf_dir = "$folder/cni"
  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
      BinaryName = "$here/runc.py"
END
if [ -n "${NGINX:-}" ]; then
    mkdir -p registries/docker.io
    # containerd 1.6 ignores a file without the table `host`.
    printf '%s\n' 'server = "http://127.0.0.1:5000"' '[host]' >registries/docker.io/hosts.toml
    run registry python3 -B "$here/registry.py" 5000 "$NGINX"
    until curl -s -f http://127.0.0.1:5000/token >/dev/null; do sleep 0.2; done
fi
run containerd containerd --config containerd.toml
until ctr --address containerd.sock version >/dev/null 2>&1; do sleep 0.2; done
python3 "$here/images.py" images.tar
ctr --address containerd.sock --namespace k8s.io images import images.tar >/dev/null

certificate node /O=system:nodes/CN=system:node:real
certificate proxy /CN=system:kube-proxy
for name in node proxy; do kubeconfig $name; done
cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix://$folder/containerd.sock
authentication: {x509: {clientCAFile: $folder/ca.crt}}
cgroupDriver: cgroupfs
cgroupRoot: "${CGROUP:-}"
volumePluginDir: $folder/volume-plugins
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
failSwapOn: false
enforceNodeAllocatable: []
evictionHard: {memory.available: "0%", nodefs.available: "0%", imagefs.available: "0%"}
END
cat >proxy.yaml <<END
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: $folder/proxy.conf}
clusterCIDR: 10.88.0.0/24
mode: iptables
hostnameOverride: real
conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
END
run kubelet "$programs/kubelet" --kubeconfig node.conf --cert-dir pki --root-dir "$folder/kubelet" \
    --config kubelet.yaml --hostname-override real --node-ip "$address"
run proxy "$programs/kube-proxy" --config proxy.yaml
nodes="curl -s -k --cert admin.crt --key admin.key $server/api/v1/nodes/real"
until $nodes | grep -q '"reason": "KubeletReady"'; do sleep 0.5; done
