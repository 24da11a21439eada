# Prepares a machine for kubeadm. Run repository.sh first.
set -e

# The packages
apt-get install -y kubeadm kubelet kubectl
apt-mark hold kubeadm kubelet kubectl

# The container runtime
apt-get install -y containerd
mkdir -p /etc/containerd
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' > /etc/containerd/config.toml
systemctl restart containerd

# The kernel, now and after a reboot
swapoff -a
sed -i '/swap/d' /etc/fstab
modprobe br_netfilter
echo br_netfilter > /etc/modules-load.d/k8s.conf
sysctl -w net.ipv4.ip_forward=1
echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf
