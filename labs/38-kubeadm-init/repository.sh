# Adds the package repository of Kubernetes v1.36, and the key that signs its packages.
url=https://pkgs.k8s.io/core:/stable:/v1.36/deb/
key=/etc/apt/keyrings/kubernetes-apt-keyring.gpg
curl -fsSL ${url}Release.key | gpg --dearmor > $key
echo "deb [signed-by=$key] $url /" > /etc/apt/sources.list.d/kubernetes.list
apt-get update
