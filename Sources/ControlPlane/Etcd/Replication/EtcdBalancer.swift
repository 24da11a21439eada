package import Simulation

/// A client for several members. It uses one member until that member fails, and then tries the next.
///
/// Differs: the etcd client switches endpoints only when a member is unreachable, has died, or has
/// had no leader for a request timeout; upstream's uses round robin. So the API server finds the
/// majority of a partitioned cluster by itself, after a few slow requests.
///
/// A failed read is retried on the next member. A failed write is not retried, because the group may still apply it.
///
/// Upstream: etcd client/v3/retry.go `isSafeRetryImmutableRPC`.
package final class EtcdBalancer: ProcessBacked {
    private let members: [EtcdMember]
    private let reaches: @Sendable (EtcdMember) -> Bool
    private let current: Confined<Int>

    /// `members` are tried in the given order. The list must not be empty.
    package init(
        _ simulation: Simulation, _ members: [EtcdMember],
        reaches: @escaping @Sendable (EtcdMember) -> Bool
    ) {
        precondition(!members.isEmpty, "a client needs a member to speak to")
        self.members = members
        self.reaches = reaches
        current = Confined(simulation, 0)
    }

    package func range(_ request: RangeRequest) async throws(EtcdError) -> RangeResponse {
        for _ in members.dropFirst() {
            do { return try await ask(request) } catch { if !error.isOfMember { throw error } }
        }
        return try await ask(request)
    }

    private func ask(_ request: RangeRequest) async throws(EtcdError) -> RangeResponse {
        try await call { process throws(EtcdError) in try await process.range(request, by: caller) }
    }

    func call<Response>(
        _ body: (EtcdProcess) async throws(EtcdError) -> Response
    ) async throws(EtcdError) -> Response {
        let member = pick()
        do { return try await member.call(body) } catch {
            if error.isOfMember { moveOn(from: member) }
            throw error
        }
    }

    /// Picks a running and reachable member. The search starts at the member that served the last request.
    private func pick() -> EtcdMember {
        for offset in members.indices {
            let index = (current.value + offset) % members.count
            if members[index].isRunning, reaches(members[index]) {
                current.value = index
                return members[index]
            }
        }
        return members[current.value]
    }

    private func moveOn(from member: EtcdMember) {
        guard members[current.value] === member else { return }
        current.value = (current.value + 1) % members.count
    }
}

extension EtcdError {
    /// Whether the error is specific to one member, so that another member may succeed.
    fileprivate var isOfMember: Bool {
        switch self {
        case .requestTimedOut, .unavailable, .leaderChanged, .stopped, .unreachable, .timeout: true
        default: false
        }
    }
}
