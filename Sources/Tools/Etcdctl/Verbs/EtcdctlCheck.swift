import Encoding
import Etcd
import Simulation

/// The load that `etcdctl check perf` puts on etcd.
///
/// Upstream: etcd etcdctl/ctlv3/command/check.go `checkPerfCfgMap`.
private struct Workload: Sendable {
    var clients: Int
    /// The total number of puts per second, over all clients.
    var rate: Int
    static let duration: Duration = .seconds(60)
    /// The size of a key in bytes.
    static let keySize = 256
    /// The size of a value in bytes.
    static let valueSize = 1024

    private static let all = [
        "s": Workload(clients: 50, rate: 150), "m": Workload(clients: 200, rate: 1000),
        "l": Workload(clients: 500, rate: 8000), "xl": Workload(clients: 1000, rate: 15_000),
    ]
    private static let longNames = ["small": "s", "medium": "m", "large": "l", "xLarge": "xl"]

    /// Nil for an unknown workload name.
    init?(_ name: String) {
        guard let found = Self.all[Self.longNames[name] ?? name] else { return nil }
        self = found
    }

    private init(clients: Int, rate: Int) {
        self.clients = clients
        self.rate = rate
    }
}

/// `etcdctl check perf`: writes for a minute at a steady rate, and rates the performance.
///
/// Upstream: etcd etcdctl/ctlv3/command/check.go.
@Sendable
func checkPerformance(_ session: Session) async throws(Exit) {
    let name = session.flags.string("load")
    guard let workload = Workload(name) else {
        throw Exit(.badFeature, "unknown load option \(name)")
    }
    let prefix = session.flags.string("prefix")
    let store = try await session.connect("KV/Range")
    try await checkIsEmpty(prefix, store)
    let load = Load(session, store, workload, prefix: prefix)
    let took = try await load.run()
    do { try await cleanUp(prefix, session, store) } catch { throw failure(error) }
    let isGood = try await judge(load.latencies.value, took, workload, load.errors.value, session)
    try await session.print(isGood ? "PASS" : "FAIL")
    if !isGood { throw Exit(.error, lines: "") }
}

private func checkIsEmpty(_ prefix: String, _ store: any EtcdService) async throws(Exit) {
    var request = RangeRequest(.prefix(Key(prefix)))
    request.limit = 1
    let found: RangeResponse
    do { found = try await store.range(request) } catch { throw failure(error) }
    guard found.keyValues.isEmpty else {
        throw Exit(
            .invalidInput,
            "prefix \(GoText.quoted(prefix)) has keys. Delete with `etcdctl del --prefix \(prefix)` "
                + "first")
    }
}

private func failure(_ error: EtcdError) -> Exit {
    error == .cancelled ? Exit(.cancelled, lines: "") : Exit(.error, error.description)
}

/// Sends puts at a steady rate from many concurrent clients.
private struct Load: Sendable {
    let session: Session
    let store: any EtcdService
    let workload: Workload
    let prefix: String
    /// The latency of each put, in seconds.
    let latencies: Confined<[Double]>
    /// How often each error message occurred.
    let errors: Confined<[String: Int]>

    init(
        _ session: Session, _ store: any EtcdService, _ workload: Workload, prefix: String
    ) {
        self.session = session
        self.store = store
        self.workload = workload
        self.prefix = prefix
        latencies = Confined(session.simulation, [])
        errors = Confined(session.simulation, [:])
    }

    /// Runs the load and returns its duration, which is longer than planned if etcd cannot keep up.
    func run() async throws(Exit) -> Duration {
        let start = session.time
        let seconds = Int(Workload.duration / .seconds(1))
        for second in 0..<seconds {
            await withTaskGroup(of: Void.self) { group in
                for client in 0..<workload.clients {
                    group.addTask { await puts(of: client, in: second, since: start) }
                }
            }
            try await session.sleep(start + .seconds(second + 1) - session.time)
            try await showProgress(second + 1, of: seconds)
        }
        return session.time - start
    }

    /// Sends one client's puts for one second, spread evenly over that second.
    private func puts(of client: Int, in second: Int, since start: Duration) async {
        let value = BytesPayload(Array(repeating: 0, count: Workload.valueSize))
        for number in stride(from: client, to: workload.rate, by: workload.clients) {
            let due = start + .seconds(second) + .seconds(1) * number / workload.rate
            guard (try? await session.sleep(due - session.time)) != nil else { return }
            let name = prefix + "\(second * workload.rate + number)"
            let padding = [UInt8](repeating: 0, count: max(0, Workload.keySize - name.count))
            let begin = session.time
            do {
                try await store.put(PutRequest(Key(Array(name.utf8) + padding), value))
                latencies.value.append((session.time - begin) / .seconds(1))
            } catch { errors.value[error.description, default: 0] += 1 }
        }
    }

    private func showProgress(_ done: Int, of all: Int) async throws(Exit) {
        let percent = "\(done * 10_000 / all)"
        let whole = percent.dropLast(2)
        let part = percent.suffix(2)
        let rest = done == all ? "1m0s\n" : "00m\(done > all - 10 ? "0" : "")\(all - done)s"
        try await session.print(Array("\r \(done) / \(all) \(whole).\(part)% \(rest)".utf8))
    }
}

/// Prints the results. Returns true if they meet the target for this workload.
private func judge(
    _ latencies: [Double], _ took: Duration, _ workload: Workload, _ errors: [String: Int],
    _ session: Session
) async throws(Exit) -> Bool {
    var isGood = errors.isEmpty
    if !errors.isEmpty { try await session.print("FAIL: too many errors") }
    for (error, count) in errors.sorted(by: { $0.key < $1.key }) {
        try await session.print("FAIL: ERROR(\(error)) -> \(count)")
    }
    let rate = Double(latencies.count) / max(took / .seconds(1), 1)
    let slowest = latencies.max() ?? 0
    let mean = latencies.reduce(0, +) / Double(max(1, latencies.count))
    let variance = latencies.reduce(0) { $0 + ($1 - mean) * ($1 - mean) }
    let deviation = (variance / Double(max(1, latencies.count))).squareRoot()
    for (isPassed, pass, fail) in [
        (
            rate / Double(workload.rate) > 0.9, "Throughput is \(Int(rate.rounded())) writes/s",
            "Throughput too low: \(Int(rate.rounded())) writes/s"
        ),
        (
            slowest <= 0.5, "Slowest request took \(sixDigits(slowest))s",
            "Slowest request took too long: \(sixDigits(slowest))s"
        ),
        (
            deviation <= 0.1, "Stddev is \(sixDigits(deviation))s",
            "Stddev too high: \(sixDigits(deviation))s"
        ),
    ] {
        try await session.print(isPassed ? "PASS: " + pass : "FAIL: " + fail)
        isGood = isGood && isPassed
    }
    return isGood
}

/// Go's `%f`.
private func sixDigits(_ seconds: Double) -> String {
    let millionths = Int((seconds * 1_000_000).rounded())
    return "\(millionths / 1_000_000)."
        + String(String(millionths % 1_000_000 + 1_000_000).dropFirst())
}

/// Deletes the test keys, and compacts and defragments if the flags ask for it.
private func cleanUp(
    _ prefix: String, _ session: Session, _ store: any EtcdService
) async throws(EtcdError) {
    let revision = try await store.deleteRange(DeleteRangeRequest(.prefix(Key(prefix)))).header
        .revision
    if session.flags.bool("auto-compact") {
        try? await session.print("Compacting with revision \(revision)")
        try await store.compact(to: revision)
        try? await session.print("Compacted with revision \(revision)")
    }
    if session.flags.bool("auto-defrag") {
        for endpoint in session.endpoints {
            try? await session.print("Defragmenting \(GoText.quoted(endpoint.address))")
            try await store.defragment()
            try? await session.print("Defragmented \(GoText.quoted(endpoint.address))")
        }
    }
}
