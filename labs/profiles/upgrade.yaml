# The default cluster, one minor version behind.
kind: Profile
kubernetesVersion: v1.35.4
