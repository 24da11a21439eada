extension SettingTable {
    /// Source: `kubelet --help` and `/configz` of Kubernetes 1.34.
    package static let kubelet = SettingTable(
        "kubelet", .kubelet,
        """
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
        [accepted]
        --address:ip --allowed-unsafe-sysctls:list --application-metrics-count-limit:int
        --authentication-token-webhook-cache-ttl:duration
        --authorization-webhook-cache-authorized-ttl:duration
        --authorization-webhook-cache-unauthorized-ttl:duration --boot-id-file --cert-dir
        --cgroup-driver=systemd --cgroup-root --cgroups-per-qos:bool --cloud-provider --config-dir
        --container-hints --container-log-max-files:int --container-log-max-size --containerd
        --containerd-namespace --contention-profiling:bool --cpu-cfs-quota:bool
        --cpu-cfs-quota-period:duration --cpu-manager-policy --cpu-manager-policy-options:map
        --cpu-manager-reconcile-period:duration --enable-controller-attach-detach:bool
        --enable-debugging-handlers:bool --enable-load-reader:bool --enable-server:bool
        --enforce-node-allocatable:list --event-burst:int --event-qps:int --event-storage-age-limit
        --event-storage-event-limit --eviction-max-pod-grace-period:int
        --eviction-minimum-reclaim:map --eviction-soft:map --eviction-soft-grace-period:map
        --exit-on-lock-contention:bool --experimental-allocatable-ignore-eviction:bool
        --experimental-mounter-path --fail-cgroupv1:bool --fail-swap-on:bool=false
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
        authorization.webhook.cacheUnauthorizedTTL cgroupDriver=systemd cgroupRoot cgroupsPerQOS
        configMapAndSecretChangeDetectionStrategy containerLogMaxFiles containerLogMaxSize
        containerLogMaxWorkers containerLogMonitorInterval contentType cpuCFSQuota cpuCFSQuotaPeriod
        cpuManagerPolicy cpuManagerPolicyOptions cpuManagerReconcilePeriod crashLoopBackOff
        enableContentionProfiling enableControllerAttachDetach enableDebugFlagsHandler
        enableDebuggingHandlers enableProfilingHandler enableServer=true enableSystemLogHandler
        enableSystemLogQuery enforceNodeAllocatable eventBurst eventRecordQPS
        evictionMaxPodGracePeriod evictionMinimumReclaim evictionSoft evictionSoftGracePeriod
        failCgroupV1 failSwapOn=false featureGates hairpinMode healthzBindAddress=127.0.0.1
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
        """)
}
