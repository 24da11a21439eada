extension SettingTable {
    /// Source: `kube-apiserver --help` of Kubernetes 1.34.
    package static let apiServer = SettingTable(
        "kube-apiserver", .cobra,
        """
        [acts]
        --advertise-address:ip --anonymous-auth:bool --audit-log-path --audit-policy-file
        --authorization-mode:list --bind-address:ip --client-ca-file
        --default-not-ready-toleration-seconds:int --default-unreachable-toleration-seconds:int
        --disable-admission-plugins:list --enable-admission-plugins:list
        --enable-bootstrap-token-auth:bool --encryption-provider-config --etcd-cafile
        --etcd-certfile --etcd-keyfile --etcd-servers:list --event-ttl:duration
        --kubelet-client-certificate --kubelet-client-key --proxy-client-cert-file
        --proxy-client-key-file --requestheader-client-ca-file --runtime-config:map
        --secure-port:int --service-account-issuer:list --service-account-key-file:list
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
        --service-account-extend-token-expiration:bool --service-account-jwks-uri
        --service-account-lookup:bool=true --service-account-max-token-expiration:duration
        --service-account-signing-endpoint --show-hidden-metrics-for-version
        --shutdown-delay-duration:duration --shutdown-send-retry-after:bool
        --shutdown-watch-termination-grace-period:duration --storage-backend=etcd3
        --storage-initialization-timeout:duration --storage-media-type
        --strict-transport-security-directives:list --tls-cipher-suites:list --tls-min-version
        --tls-sni-cert-key --tracing-config-file --vmodule --watch-cache:bool=true
        --watch-cache-sizes:list
        """)
}
