extension SettingTable {
    /// Source: `etcd --help` of 3.4, without the flags that 3.6 has dropped, and with those that it has added.
    package static let etcd = SettingTable(
        "etcd", .standard,
        """
        [acts]
        --advertise-client-urls:urls --cert-file --client-cert-auth:bool --data-dir
        --initial-advertise-peer-urls:urls --initial-cluster --key-file --listen-client-urls:urls
        --listen-metrics-urls:urls --listen-peer-urls:urls --name --peer-cert-file --peer-key-file
        --peer-trusted-ca-file --quota-backend-bytes:int --trusted-ca-file --version:bool --help:bool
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
        --initial-cluster-state=new --initial-cluster-token --initial-election-tick-advance:bool
        --listen-client-http-urls:urls --log-format --log-level --log-outputs --logger=zap
        --max-concurrent-streams:int --max-learners:int --max-request-bytes:int --max-snapshots:int
        --max-txn-ops:int --max-wals:int --metrics --peer-auto-tls:bool=false --peer-cert-allowed-cn
        --peer-cert-allowed-hostname --peer-client-cert-auth:bool=true --peer-client-cert-file
        --peer-client-key-file --peer-crl-file --pre-vote:bool --self-signed-cert-validity:int
        --snapshot-catchup-entries:int --snapshot-count:int=10000 --strict-reconfig-check:bool
        --tls-max-version --tls-min-version --unsafe-no-fsync:bool --v2-deprecation --wal-dir
        --warning-apply-duration:duration --watch-progress-notify-interval:duration=5s
        """)
}
