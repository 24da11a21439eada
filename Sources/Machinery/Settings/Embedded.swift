// Written by `make generate` from the files in Embedded/. Edit those, not this file.
// swift-format-ignore-file

enum Embedded {
    static let `etcd`: String = ###"""
[acts]
--advertise-client-urls:urls --cert-file --client-cert-auth:bool --data-dir
--initial-advertise-peer-urls:urls --initial-cluster --key-file --listen-client-urls:urls
--listen-metrics-urls:urls --listen-peer-urls:urls --name --peer-cert-file --peer-key-file
--peer-trusted-ca-file --quota-backend-bytes:int --trusted-ca-file --version:bool --help:bool
--initial-cluster-state --initial-cluster-token
[accepted]
--auth-token --auth-token-ttl:int --auto-compaction-mode --auto-compaction-retention
--auto-tls:bool=false --backend-batch-interval:duration --backend-batch-limit:int
--backend-bbolt-freelist-type --bcrypt-cost:int --cipher-suites
--client-cert-allowed-hostname --client-cert-file --client-crl-file --client-key-file
--compaction-batch-limit:int --config-file --corrupt-check-time:duration --cors --discovery
--discovery-fallback --discovery-proxy --discovery-srv --discovery-srv-name
--election-timeout:int --enable-grpc-gateway:bool --enable-pprof:bool
--experimental-compaction-batch-limit:int --experimental-corrupt-check-time:duration
--experimental-enable-lease-checkpoint:bool --experimental-initial-corrupt-check:bool=true
--experimental-warning-apply-duration:duration
--experimental-watch-progress-notify-interval:duration
--feature-gates=InitialCorruptCheck=true --force-new-cluster:bool
--grpc-keepalive-interval:duration --grpc-keepalive-min-time:duration
--grpc-keepalive-timeout:duration --heartbeat-interval:int --host-whitelist
--initial-election-tick-advance:bool
--listen-client-http-urls:urls --log-format --log-level --log-outputs --logger=zap
--max-concurrent-streams:int --max-learners:int --max-request-bytes:int --max-snapshots:int
--max-txn-ops:int --max-wals:int --metrics --peer-auto-tls:bool=false --peer-cert-allowed-cn
--peer-cert-allowed-hostname --peer-client-cert-auth:bool=true --peer-client-cert-file
--peer-client-key-file --peer-crl-file --pre-vote:bool --self-signed-cert-validity:int
--snapshot-catchup-entries:int --snapshot-count:int=10000 --strict-reconfig-check:bool
--tls-max-version --tls-min-version --unsafe-no-fsync:bool --v2-deprecation --wal-dir
--warning-apply-duration:duration --watch-progress-notify-interval:duration=5s

"""###
    static let `kubeApiserver`: String = ###"""
[acts]
--advertise-address:ip --anonymous-auth:bool --audit-log-path --audit-policy-file
--authorization-mode:list --bind-address:ip --client-ca-file
--default-not-ready-toleration-seconds:int --default-unreachable-toleration-seconds:int
--disable-admission-plugins:list --enable-admission-plugins:list
--enable-bootstrap-token-auth:bool --encryption-provider-config --etcd-cafile
--etcd-certfile --etcd-keyfile --etcd-servers:list --event-ttl:duration
--kubelet-client-certificate --kubelet-client-key --proxy-client-cert-file
--proxy-client-key-file --requestheader-client-ca-file --runtime-config:map
--secure-port:int --service-account-extend-token-expiration:bool
--service-account-issuer:list --service-account-key-file:list
--service-account-signing-key-file --service-cluster-ip-range
--service-node-port-range:ports --tls-cert-file --tls-private-key-file --token-auth-file
--v:int --version:bool --help:bool
[accepted]
--admission-control:list --admission-control-config-file
--aggregator-reject-forwarding-redirect:bool --allow-metric-labels:map
--allow-metric-labels-manifest --allow-privileged:bool=true --api-audiences:list
--audit-log-batch-buffer-size:int --audit-log-batch-max-size:int
--audit-log-batch-max-wait:duration --audit-log-batch-throttle-burst:int
--audit-log-batch-throttle-enable:bool --audit-log-batch-throttle-qps:float
--audit-log-compress:bool --audit-log-format=json --audit-log-maxage:int
--audit-log-maxbackup:int --audit-log-maxsize:int --audit-log-mode
--audit-log-truncate-enabled:bool --audit-log-truncate-max-batch-size:int
--audit-log-truncate-max-event-size:int --audit-log-version
--audit-webhook-batch-buffer-size:int --audit-webhook-batch-max-size:int
--audit-webhook-batch-max-wait:duration --audit-webhook-batch-throttle-burst:int
--audit-webhook-batch-throttle-enable:bool --audit-webhook-batch-throttle-qps:float
--audit-webhook-config-file --audit-webhook-initial-backoff:duration --audit-webhook-mode
--audit-webhook-truncate-enabled:bool --audit-webhook-truncate-max-batch-size:int
--audit-webhook-truncate-max-event-size:int --audit-webhook-version --authentication-config
--authentication-token-webhook-cache-ttl:duration --authentication-token-webhook-config-file
--authentication-token-webhook-version --authorization-config --authorization-policy-file
--authorization-webhook-cache-authorized-ttl:duration
--authorization-webhook-cache-unauthorized-ttl:duration --authorization-webhook-config-file
--authorization-webhook-version --cert-dir --contention-profiling:bool
--coordinated-leadership-lease-duration:duration
--coordinated-leadership-renew-deadline:duration
--coordinated-leadership-retry-period:duration --cors-allowed-origins:list
--debug-socket-path --delete-collection-workers:int --disable-http2-serving:bool
--disabled-metrics:list --egress-selector-config-file --emulated-version:list
--emulation-forward-compatible:bool --enable-aggregator-routing:bool
--enable-garbage-collector:bool --enable-logs-handler:bool
--enable-priority-and-fairness:bool --encryption-provider-config-automatic-reload:bool
--endpoint-reconciler-type --etcd-compaction-interval:duration
--etcd-count-metric-poll-period:duration --etcd-db-metric-poll-interval:duration
--etcd-healthcheck-timeout:duration --etcd-prefix=/registry
--etcd-readycheck-timeout:duration --etcd-servers-overrides:list --external-hostname
--feature-gates --goaway-chance:float --http2-max-streams-per-connection:int
--kubelet-certificate-authority
--kubelet-preferred-address-types:list=InternalIP,ExternalIP,Hostname
--kubelet-timeout:duration --kubernetes-service-node-port:int
--lease-reuse-duration-seconds:int --livez-grace-period:duration
--log-flush-frequency:duration --log-json-info-buffer-size --log-json-split-stream:bool
--log-text-info-buffer-size --log-text-split-stream:bool --logging-format=text
--max-connection-bytes-per-sec:int --max-mutating-requests-inflight:int
--max-requests-inflight:int --min-request-timeout:int --oidc-ca-file --oidc-client-id
--oidc-groups-claim --oidc-groups-prefix --oidc-issuer-url --oidc-required-claim:map
--oidc-signing-algs:list --oidc-username-claim --oidc-username-prefix --peer-advertise-ip
--peer-advertise-port --peer-ca-file --permit-address-sharing:bool
--permit-port-sharing:bool --profiling:bool=false --request-timeout:duration
--requestheader-allowed-names:list=front-proxy-client
--requestheader-extra-headers-prefix:list=X-Remote-Extra-
--requestheader-group-headers:list=X-Remote-Group --requestheader-uid-headers:list
--requestheader-username-headers:list=X-Remote-User
--runtime-config-emulation-forward-compatible:bool
--service-account-jwks-uri
--service-account-lookup:bool=true --service-account-max-token-expiration:duration
--service-account-signing-endpoint --show-hidden-metrics-for-version
--shutdown-delay-duration:duration --shutdown-send-retry-after:bool
--shutdown-watch-termination-grace-period:duration --storage-backend=etcd3
--storage-initialization-timeout:duration --storage-media-type
--strict-transport-security-directives:list --tls-cipher-suites:list --tls-min-version
--tls-sni-cert-key --tracing-config-file --vmodule --watch-cache:bool=true
--watch-cache-sizes:list

"""###
    static let `kubeControllerManager`: String = ###"""
[acts]
--allocate-node-cidrs:bool --authentication-kubeconfig --authorization-kubeconfig
--bind-address:ip --client-ca-file --cluster-cidr --cluster-signing-cert-file
--cluster-signing-duration:duration --cluster-signing-key-file --controllers:list
--kube-api-burst:int --kube-api-qps:float --kubeconfig --leader-elect:bool
--leader-elect-resource-name --node-cidr-mask-size:int --node-monitor-grace-period:duration
--node-monitor-period:duration --node-startup-grace-period:duration
--requestheader-client-ca-file --root-ca-file --secure-port:int
--service-account-private-key-file --service-cluster-ip-range
--terminated-pod-gc-threshold:int --use-service-account-credentials:bool --v:int
--version:bool --help:bool
[accepted]
--allow-metric-labels:map --allow-metric-labels-manifest
--attach-detach-reconcile-sync-period:duration --authentication-skip-lookup:bool
--authentication-token-webhook-cache-ttl:duration
--authentication-tolerate-lookup-failure:bool --authorization-always-allow-paths:list
--authorization-webhook-cache-authorized-ttl:duration
--authorization-webhook-cache-unauthorized-ttl:duration --cert-dir --cidr-allocator-type
--cloud-config --cloud-provider --cluster-name=kubernetes
--cluster-signing-kube-apiserver-client-cert-file
--cluster-signing-kube-apiserver-client-key-file --cluster-signing-kubelet-client-cert-file
--cluster-signing-kubelet-client-key-file --cluster-signing-kubelet-serving-cert-file
--cluster-signing-kubelet-serving-key-file --cluster-signing-legacy-unknown-cert-file
--cluster-signing-legacy-unknown-key-file --concurrent-cron-job-syncs:int
--concurrent-daemonset-syncs:int --concurrent-deployment-syncs:int
--concurrent-endpoint-syncs:int --concurrent-ephemeralvolume-syncs:int
--concurrent-gc-syncs:int --concurrent-horizontal-pod-autoscaler-syncs:int
--concurrent-job-syncs:int --concurrent-namespace-syncs:int --concurrent-rc-syncs:int
--concurrent-replicaset-syncs:int --concurrent-resource-quota-syncs:int
--concurrent-service-endpoint-syncs:int --concurrent-service-syncs:int
--concurrent-serviceaccount-token-syncs:int --concurrent-statefulset-syncs:int
--concurrent-ttl-after-finished-syncs:int
--concurrent-validating-admission-policy-status-syncs:int --configure-cloud-routes:bool
--contention-profiling:bool --controller-start-interval:duration
--disable-attach-detach-reconcile-sync:bool --disable-force-detach-on-timeout:bool
--disable-http2-serving:bool --disabled-metrics:list --emulated-version:list
--enable-dynamic-provisioning:bool --enable-garbage-collector:bool
--enable-hostpath-provisioner:bool --enable-leader-migration:bool
--endpoint-updates-batch-period:duration --endpointslice-updates-batch-period:duration
--external-cloud-volume-plugin --feature-gates --flex-volume-plugin-dir
--horizontal-pod-autoscaler-cpu-initialization-period:duration
--horizontal-pod-autoscaler-downscale-stabilization:duration
--horizontal-pod-autoscaler-initial-readiness-delay:duration
--horizontal-pod-autoscaler-sync-period:duration --horizontal-pod-autoscaler-tolerance:float
--http2-max-streams-per-connection:int --kube-api-content-type
--large-cluster-size-threshold:int --leader-elect-lease-duration:duration=15s
--leader-elect-renew-deadline:duration --leader-elect-resource-lock=leases
--leader-elect-resource-namespace=kube-system --leader-elect-retry-period:duration
--leader-migration-config --legacy-service-account-token-clean-up-period:duration
--log-flush-frequency:duration --log-json-info-buffer-size --log-json-split-stream:bool
--log-text-info-buffer-size --log-text-split-stream:bool --logging-format=text --master
--max-endpoints-per-slice:int --min-resync-period:duration
--mirroring-concurrent-service-endpoint-syncs:int
--mirroring-endpointslice-updates-batch-period:duration
--mirroring-max-endpoints-per-subset:int --namespace-sync-period:duration
--node-cidr-mask-size-ipv4:int --node-cidr-mask-size-ipv6:int --node-eviction-rate:float
--permit-address-sharing:bool --permit-port-sharing:bool --profiling:bool=false
--pv-recycler-increment-timeout-nfs:int --pv-recycler-minimum-timeout-hostpath:int
--pv-recycler-minimum-timeout-nfs:int --pv-recycler-pod-template-filepath-hostpath
--pv-recycler-pod-template-filepath-nfs --pv-recycler-timeout-increment-hostpath:int
--pvclaimbinder-sync-period:duration --requestheader-allowed-names:list
--requestheader-extra-headers-prefix:list --requestheader-group-headers:list
--requestheader-uid-headers:list --requestheader-username-headers:list
--resource-quota-sync-period:duration --route-reconciliation-period:duration
--secondary-node-eviction-rate:float --show-hidden-metrics-for-version --tls-cert-file
--tls-cipher-suites:list --tls-min-version --tls-private-key-file --tls-sni-cert-key
--unhealthy-zone-threshold:float --vmodule

"""###
    static let `kubeProxy`: String = ###"""
[acts]
--config --v:int --version:bool --help:bool --cluster-cidr>clusterCIDR
--iptables-sync-period:duration>iptables.syncPeriod --ipvs-scheduler>ipvs.scheduler
--ipvs-sync-period:duration>ipvs.syncPeriod --proxy-mode>mode clusterCIDR
iptables.syncPeriod:duration ipvs.scheduler ipvs.syncPeriod:duration mode
[accepted]
--bind-address:ip=0.0.0.0 --bind-address-hard-fail:bool --boot-id-file --cleanup:bool
--config-sync-period:duration --conntrack-max-per-core:int --conntrack-min:int
--conntrack-tcp-be-liberal:bool --conntrack-tcp-timeout-close-wait:duration
--conntrack-tcp-timeout-established:duration --conntrack-udp-timeout:duration
--conntrack-udp-timeout-stream:duration --detect-local-mode --feature-gates:map
--healthz-bind-address --hostname-override --init-only:bool
--iptables-localhost-nodeports:bool --iptables-masquerade-bit:int
--iptables-min-sync-period:duration --ipvs-exclude-cidrs:list
--ipvs-min-sync-period:duration --ipvs-strict-arp:bool --ipvs-tcp-timeout:duration
--ipvs-tcpfin-timeout:duration --ipvs-udp-timeout:duration --kube-api-burst:int
--kube-api-content-type --kube-api-qps:float --kubeconfig --log-flush-frequency:duration
--log-json-info-buffer-size --log-json-split-stream:bool --log-text-info-buffer-size
--log-text-split-stream:bool --logging-format=text --machine-id-file
--masquerade-all:bool=false --master --metrics-bind-address --nodeport-addresses:list
--oom-score-adj:int --pod-bridge-interface --pod-interface-name-prefix --profiling:bool
--show-hidden-metrics-for-version --vmodule --write-config-to bindAddress=0.0.0.0
bindAddressHardFail=false clientConnection.acceptContentTypes clientConnection.burst
clientConnection.contentType clientConnection.kubeconfig=/var/lib/kube-proxy/kubeconfig.conf
clientConnection.qps configSyncPeriod conntrack.maxPerCore conntrack.min
conntrack.tcpBeLiberal=false conntrack.tcpCloseWaitTimeout conntrack.tcpEstablishedTimeout
conntrack.udpStreamTimeout conntrack.udpTimeout detectLocal.bridgeInterface
detectLocal.interfaceNamePrefix detectLocalMode=ClusterCIDR enableProfiling=false
featureGates healthzBindAddress hostnameOverride iptables.localhostNodePorts=true
iptables.masqueradeAll=false iptables.masqueradeBit=14 iptables.minSyncPeriod
ipvs.excludeCIDRs ipvs.minSyncPeriod ipvs.strictARP=false ipvs.tcpFinTimeout ipvs.tcpTimeout
ipvs.udpTimeout logging.flushFrequency logging.format=text
logging.options.json.infoBufferSize logging.options.json.splitStream
logging.options.text.infoBufferSize logging.options.text.splitStream logging.vmodule
logging.verbosity metricsBindAddress=127.0.0.1:10249 nftables.masqueradeAll=false
nftables.masqueradeBit=14 nftables.minSyncPeriod nftables.syncPeriod nodePortAddresses
oomScoreAdj portRange showHiddenMetricsForVersion winkernel.enableDSR=false
winkernel.forwardHealthCheckVip=false winkernel.networkName winkernel.rootHnsEndpointName
winkernel.sourceVip

"""###
    static let `kubeScheduler`: String = ###"""
[acts]
--authentication-kubeconfig --authorization-kubeconfig --bind-address:ip --client-ca-file
--config --kubeconfig --leader-elect:bool>leaderElection.leaderElect
--leader-elect-resource-name>leaderElection.resourceName --secure-port:int
--v:int --version:bool --help:bool clientConnection.kubeconfig leaderElection.leaderElect:bool
leaderElection.resourceName profiles:list
[accepted]
--allow-metric-labels:map --allow-metric-labels-manifest --authentication-skip-lookup:bool
--authentication-token-webhook-cache-ttl:duration
--authentication-tolerate-lookup-failure:bool --authorization-always-allow-paths:list
--authorization-webhook-cache-authorized-ttl:duration
--authorization-webhook-cache-unauthorized-ttl:duration --cert-dir
--contention-profiling:bool --disable-http2-serving:bool --disabled-metrics:list
--emulated-version:list --feature-gates --http2-max-streams-per-connection:int
--kube-api-burst:int --kube-api-content-type --kube-api-qps:float
--leader-elect-lease-duration:duration=15s --leader-elect-renew-deadline:duration
--leader-elect-resource-lock=leases --leader-elect-resource-namespace=kube-system
--leader-elect-retry-period:duration --log-flush-frequency:duration
--log-json-info-buffer-size --log-json-split-stream:bool --log-text-info-buffer-size
--log-text-split-stream:bool --logging-format=text --master --permit-address-sharing:bool
--permit-port-sharing:bool --pod-max-in-unschedulable-pods-duration:duration
--profiling:bool=false --requestheader-allowed-names:list --requestheader-client-ca-file
--requestheader-extra-headers-prefix:list --requestheader-group-headers:list
--requestheader-uid-headers:list --requestheader-username-headers:list
--show-hidden-metrics-for-version --tls-cert-file --tls-cipher-suites:list --tls-min-version
--tls-private-key-file --tls-sni-cert-key --vmodule --write-config-to
clientConnection.acceptContentTypes clientConnection.burst clientConnection.contentType
clientConnection.qps delayCacheUntilActive enableContentionProfiling enableProfiling=false
extenders leaderElection.leaseDuration=15s leaderElection.renewDeadline
leaderElection.resourceLock=leases leaderElection.resourceNamespace=kube-system
leaderElection.retryPeriod parallelism percentageOfNodesToScore podInitialBackoffSeconds=1
podMaxBackoffSeconds=10

"""###
    static let `kubelet`: String = ###"""
[acts]
--bootstrap-kubeconfig --config --kubeconfig --node-labels:map --v:int --version:bool --help:bool
--anonymous-auth:bool>authentication.anonymous.enabled
--authentication-token-webhook:bool>authentication.webhook.enabled
--authorization-mode>authorization.mode --client-ca-file>authentication.x509.clientCAFile
--cluster-dns:list>clusterDNS --cluster-domain>clusterDomain
--container-runtime-endpoint>containerRuntimeEndpoint --eviction-hard:map>evictionHard
--eviction-pressure-transition-period:duration>evictionPressureTransitionPeriod
--file-check-frequency:duration>fileCheckFrequency
--http-check-frequency:duration>httpCheckFrequency --manifest-url>staticPodURL
--max-pods:int>maxPods --pod-manifest-path>staticPodPath
--register-with-taints:list>registerWithTaints --rotate-certificates:bool>rotateCertificates
authentication.anonymous.enabled:bool authentication.webhook.enabled:bool
authentication.x509.clientCAFile authorization.mode clusterDNS:list clusterDomain
containerRuntimeEndpoint evictionHard:map evictionPressureTransitionPeriod:duration
fileCheckFrequency:duration httpCheckFrequency:duration logging.verbosity:int maxPods:int
registerWithTaints:list rotateCertificates:bool staticPodPath staticPodURL
--cgroup-driver>cgroupDriver --fail-swap-on:bool>failSwapOn cgroupDriver failSwapOn:bool
[accepted]
--address:ip --allowed-unsafe-sysctls:list --application-metrics-count-limit:int
--authentication-token-webhook-cache-ttl:duration
--authorization-webhook-cache-authorized-ttl:duration
--authorization-webhook-cache-unauthorized-ttl:duration --boot-id-file --cert-dir
--cgroup-root --cgroups-per-qos:bool --cloud-provider --config-dir
--container-hints --container-log-max-files:int --container-log-max-size --containerd
--containerd-namespace --contention-profiling:bool --cpu-cfs-quota:bool
--cpu-cfs-quota-period:duration --cpu-manager-policy --cpu-manager-policy-options:map
--cpu-manager-reconcile-period:duration --enable-controller-attach-detach:bool
--enable-debugging-handlers:bool --enable-load-reader:bool --enable-server:bool
--enforce-node-allocatable:list --event-burst:int --event-qps:int --event-storage-age-limit
--event-storage-event-limit --eviction-max-pod-grace-period:int
--eviction-minimum-reclaim:map --eviction-soft:map --eviction-soft-grace-period:map
--exit-on-lock-contention:bool --experimental-allocatable-ignore-eviction:bool
--experimental-mounter-path --fail-cgroupv1:bool
--feature-gates:map --global-housekeeping-interval:duration --hairpin-mode
--healthz-bind-address:ip --healthz-port:int --hostname-override
--housekeeping-interval:duration --image-credential-provider-bin-dir
--image-credential-provider-config --image-gc-high-threshold:int
--image-gc-low-threshold:int --image-service-endpoint --kernel-memcg-notification:bool
--kube-api-burst:int --kube-api-content-type --kube-api-qps:int --kube-reserved:map
--kube-reserved-cgroup --kubelet-cgroups --local-storage-capacity-isolation:bool --lock-file
--log-cadvisor-usage:bool --log-flush-frequency:duration --log-json-info-buffer-size
--log-json-split-stream:bool --log-text-info-buffer-size --log-text-split-stream:bool
--logging-format=text --machine-id-file --make-iptables-util-chains:bool
--manifest-url-header --max-open-files:int --maximum-dead-containers:int
--maximum-dead-containers-per-container:int --memory-manager-policy
--minimum-container-ttl-duration:duration --minimum-image-ttl-duration:duration --node-ip
--node-status-max-images:int --node-status-update-frequency:duration --oom-score-adj:int
--pod-cidr --pod-infra-container-image --pod-max-pids:int --pods-per-core:int
--port:int=10250 --protect-kernel-defaults:bool --provider-id --qos-reserved:map
--read-only-port:int --register-node:bool --registry-burst:int --registry-qps:int
--reserved-cpus --reserved-memory --resolv-conf --root-dir=/var/lib/kubelet
--rotate-server-certificates:bool --runonce:bool --runtime-cgroups
--runtime-request-timeout:duration --seccomp-default:bool --serialize-image-pulls:bool
--storage-driver-buffer-duration:duration --storage-driver-db --storage-driver-host
--storage-driver-password --storage-driver-secure:bool --storage-driver-table
--storage-driver-user --streaming-connection-idle-timeout:duration --sync-frequency:duration
--system-cgroups --system-reserved:map --system-reserved-cgroup --tls-cert-file
--tls-cipher-suites:list --tls-min-version --tls-private-key-file --topology-manager-policy
--topology-manager-policy-options:map --topology-manager-scope --vmodule --volume-plugin-dir
--volume-stats-agg-period:duration address=0.0.0.0 allowedUnsafeSysctls
authentication.webhook.cacheTTL authorization.webhook.cacheAuthorizedTTL
authorization.webhook.cacheUnauthorizedTTL cgroupRoot cgroupsPerQOS
configMapAndSecretChangeDetectionStrategy containerLogMaxFiles containerLogMaxSize
containerLogMaxWorkers containerLogMonitorInterval contentType cpuCFSQuota cpuCFSQuotaPeriod
cpuManagerPolicy cpuManagerPolicyOptions cpuManagerReconcilePeriod crashLoopBackOff
enableContentionProfiling enableControllerAttachDetach enableDebugFlagsHandler
enableDebuggingHandlers enableProfilingHandler enableServer=true enableSystemLogHandler
enableSystemLogQuery enforceNodeAllocatable eventBurst eventRecordQPS
evictionMaxPodGracePeriod evictionMinimumReclaim evictionSoft evictionSoftGracePeriod
failCgroupV1 featureGates hairpinMode healthzBindAddress=127.0.0.1
healthzPort=10248 imageGCHighThresholdPercent imageGCLowThresholdPercent imageMaximumGCAge
imageMinimumGCAge imagePullCredentialsVerificationPolicy imageServiceEndpoint
iptablesDropBit iptablesMasqueradeBit kernelMemcgNotification kubeAPIBurst kubeAPIQPS
kubeReserved kubeReservedCgroup kubeletCgroups localStorageCapacityIsolation
logging.flushFrequency logging.format=text logging.options.json.infoBufferSize
logging.options.json.splitStream logging.options.text.infoBufferSize
logging.options.text.splitStream logging.vmodule makeIPTablesUtilChains maxOpenFiles
maxParallelImagePulls memoryManagerPolicy memorySwap memoryThrottlingFactor
mergeDefaultEvictionSettings nodeLeaseDurationSeconds nodeStatusMaxImages
nodeStatusReportFrequency nodeStatusUpdateFrequency oomScoreAdj podCIDR
podLogsDir=/var/log/pods podPidsLimit podsPerCore port=10250 protectKernelDefaults
providerID qosReserved readOnlyPort registerNode=true registryBurst registryPullQPS
reservedMemory reservedSystemCPUs resolvConf=/etc/resolv.conf runOnce runtimeRequestTimeout
seccompDefault serializeImagePulls serverTLSBootstrap showHiddenMetricsForVersion
shutdownGracePeriod shutdownGracePeriodByPodPriority shutdownGracePeriodCriticalPods
singleProcessOOMKill staticPodURLHeader streamingConnectionIdleTimeout syncFrequency
systemCgroups systemReserved systemReservedCgroup tlsCertFile tlsCipherSuites tlsMinVersion
tlsPrivateKeyFile topologyManagerPolicy topologyManagerPolicyOptions topologyManagerScope
tracing userNamespaces volumePluginDir volumeStatsAggPeriod

"""###
}
