# The default cluster, one minor version behind.
kind: Profile
firstCommand: kubeadm upgrade plan
kubernetesVersion: v1.35.4
