apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: true
  x509:
    clientCAFile: %AUTHORITY_FILE%
authorization:
  mode: Webhook
cgroupDriver: systemd
clusterDNS:
- %DNS_SERVICE%
clusterDomain: %CLUSTER_DOMAIN%
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
evictionPressureTransitionPeriod: 0s
fileCheckFrequency: 0s
httpCheckFrequency: 0s
kind: KubeletConfiguration
logging:
  verbosity: 0
rotateCertificates: true
staticPodPath: /etc/kubernetes/manifests
