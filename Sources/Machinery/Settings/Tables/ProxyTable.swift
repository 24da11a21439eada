extension SettingTable {
    /// Source: `kube-proxy --help` and kubeadm's ConfigMap of Kubernetes 1.34.
    package static let proxy = SettingTable(
        "kube-proxy", .cobra,
        """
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
        """)
}
