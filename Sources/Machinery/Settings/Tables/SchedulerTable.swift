extension SettingTable {
    /// Source: `kube-scheduler --help` of Kubernetes 1.34. `SchedulerConfiguration` checks the file.
    package static let scheduler = SettingTable(
        "kube-scheduler", .cobra,
        """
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
        """)
}
