# Prepares a bare machine as Kubernetes' installation guide does. SKIP names the steps to leave out.
step() { case " $SKIP " in *" $1 "*) return 1 ;; esac; }
minor=${MINOR:-1.36}
step swap && swapoff -a && sed -i '/swap/s/^/#/' /etc/fstab
step modules && printf 'overlay\nbr_netfilter\n' >/etc/modules-load.d/k8s.conf && modprobe -a overlay br_netfilter
step sysctl && echo 'net.ipv4.ip_forward = 1' >/etc/sysctl.d/k8s.conf && sysctl --system
step containerd && apt-get install -y containerd
step cgroups && mkdir -p /etc/containerd &&
    containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' >/etc/containerd/config.toml &&
    systemctl restart containerd
key=/etc/apt/keyrings/kubernetes-apt-keyring.gpg
curl -fsSL "https://pkgs.k8s.io/core:/stable:/v$minor/deb/Release.key" | gpg --dearmor -o $key
echo "deb [signed-by=$key] https://pkgs.k8s.io/core:/stable:/v$minor/deb/ /" >/etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-get install -y kubelet kubeadm kubectl
