import API
import Client
import Simulation
import TestSupport
import Testing

/// Checks which candidate is the leader, second by second.
@Suite("LeaderElector", .contained)
struct LeaderElectorTests {
    private let simulation = Simulation(seed: 1)
    private let server: LeaseServer

    init() { server = LeaseServer(simulation) }

    /// One process that wants to lead.
    private final class Candidate: Sendable {
        let elector: LeaderElector
        private let simulation: Simulation
        private let task: Confined<Task<Void, Never>?>
        private let isWorking: Confined<Bool>
        private let lastEnding: Confined<LeaderElector.Ending?>

        var works: Bool { isWorking.value }
        var ending: LeaderElector.Ending? { lastEnding.value }

        init(_ host: String, _ server: LeaseServer, releasesLease: Bool = true) {
            simulation = server.simulation
            elector = LeaderElector(
                LeaderElector.Configuration(
                    lease: "worker", component: "worker", host: host,
                    releasesLease: releasesLease),
                client: KubeClient(
                    transport: server, simulation: server.simulation, userAgent: "worker/v1"))
            task = Confined(simulation, nil)
            isWorking = Confined(simulation, false)
            lastEnding = Confined(simulation, nil)
        }

        func start() {
            task.value = simulation.spawn("candidate") { [self] in
                lastEnding.value = await elector.run { [self] in
                    isWorking.value = true
                    _ = try? await simulation.sleep(for: .hours(24))
                    isWorking.value = false
                }
            }
        }

        func kill() { task.value?.cancel() }
    }

    private func after(_ seconds: Int) async throws {
        try await simulation.sleep(for: .seconds(seconds))
    }

    @Test("the first candidate leads, renews every five seconds, and records one event")
    func renewal() throws {
        try simulation.run { [self] in
            let first = Candidate("a", server)
            first.start()
            try await after(1)
            #expect(first.works)
            let acquired = server.lease?.spec
            #expect(acquired?.holderIdentity?.hasPrefix("a_") == true)
            #expect(acquired?.leaseDurationSeconds == 15)
            #expect(acquired?.leaseTransitions == 0)
            #expect(acquired?.renewTime == acquired?.acquireTime)
            let writes = server.writes
            try await after(60)
            #expect(server.writes == writes + 12)
            #expect(server.lease?.spec.acquireTime == acquired?.acquireTime)
            let holder = acquired?.holderIdentity ?? ""
            #expect(server.events == ["\(holder) became leader"])
        }
    }

    @Test("when the leader dies, another candidate takes over only after the lease expires")
    func sudden() throws {
        try simulation.run { [self] in
            let first = Candidate("a", server)
            let second = Candidate("b", server)
            first.start()
            try await after(1)
            second.start()
            try await after(60)
            #expect(first.works && !second.works && !second.elector.isLeader)
            first.kill()
            try await after(12)
            #expect(first.ending == nil && !first.works && !second.works)
            try await after(8)
            #expect(second.works)
            #expect(server.lease?.spec.leaseTransitions == 1)
        }
    }

    @Test("a released lease is acquired by the next candidate that checks it")
    func resignation() throws {
        try simulation.run { [self] in
            let first = Candidate("a", server)
            let second = Candidate("b", server)
            first.start()
            try await after(1)
            first.elector.resign()
            try await after(1)
            #expect(first.ending == .resigned && !first.works)
            #expect(server.lease?.spec.holderIdentity == "")
            #expect(server.lease?.spec.leaseDurationSeconds == 1)
            second.start()
            try await after(1)
            #expect(second.works)
            #expect(server.lease?.spec.leaseDurationSeconds == 15)
        }
    }

    @Test("a leader that cannot renew stops before another may begin", arguments: [true, false])
    func unreachable(releasesLease: Bool) throws {
        try simulation.run { [self] in
            let first = Candidate("a", server, releasesLease: releasesLease)
            first.start()
            try await after(1)
            let renewed = simulation.now
            server.isReachable = false
            while first.works { try await simulation.sleep(for: .milliseconds(100)) }
            let silence = renewed.duration(to: simulation.now)
            #expect(silence > .seconds(10) && silence < .seconds(13))
            #expect(first.ending == .lost)
        }
    }

    @Test("a leader that finds another holder in the lease stops, and does not modify the lease")
    func robbed() throws {
        try simulation.run { [self] in
            let first = Candidate("a", server)
            first.start()
            try await after(1)
            var lease = try #require(server.lease)
            lease.spec.holderIdentity = "thief"
            server.write(lease)
            try await after(13)
            #expect(first.ending == .lost && !first.works)
            #expect(server.lease?.spec.holderIdentity == "thief")
            #expect(server.events.last?.hasSuffix(" stopped leading") == true)
        }
    }
}

/// An API server for one Lease, and for Events.
private final class LeaseServer: APITransport {
    private struct State {
        var lease: Lease?
        var writes = 0
        var events: [String] = []
        var isReachable = true
    }
    let simulation: Simulation
    private let state: Confined<State>

    init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    var lease: Lease? { state.value.lease }
    /// How often the Lease was written.
    var writes: Int { state.value.writes }
    /// The messages of the recorded Events.
    var events: [String] { state.value.events }
    var isReachable: Bool {
        get { state.value.isReachable }
        set { state.value.isReachable = newValue }
    }

    func write(_ lease: Lease) {
        state.value.writes += 1
        var lease = lease
        lease.metadata.resourceVersion = String(state.value.writes)
        state.value.lease = lease
    }

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        if Task.isCancelled { throw .cancelled }
        guard isReachable else { throw .unreachable("connection refused") }
        let body: Value = if case .value(let value) = request.body { value } else { [:] }
        if request.path.hasSuffix("/events") {
            state.value.events.append(body["message"].string ?? "")
            return APIResponse(status: 201, body: .value(body))
        }
        if request.method == "GET", lease == nil { return answer(404, .notFound) }
        if request.method == "PUT",
            lease?.metadata.resourceVersion != Lease(body).metadata.resourceVersion
        {
            return answer(409, .conflict)
        }
        if request.method != "GET" { write(Lease(body)) }
        return APIResponse(status: 200, body: .value(lease?.value ?? [:]))
    }

    private func answer(_ code: Int, _ reason: Status.Reason) -> APIResponse {
        let status = Status(code: code, reason: reason, message: "\(reason)")
        return APIResponse(status: code, body: .value(status.value))
    }
}
