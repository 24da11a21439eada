extension SettingTable {
    /// Source: `kube-controller-manager --help` of Kubernetes 1.34.
    package static let controllerManager = SettingTable(
        "kube-controller-manager", .cobra,
        """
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
        """)
}
