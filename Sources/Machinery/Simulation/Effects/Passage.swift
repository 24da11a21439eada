/// The servers that one connection of a typed command has reached, directly or through proxies.
///
/// ```
///   curl ──▶ kubectl port-forward ──▶ ingress controller ──▶ application
/// ```
/// The connections that a proxy opens for its client belong to the client's passage. The first web server
/// on the way reports the request as an effect of the client.
package final class Passage: Sendable {
    private struct State {
        var servers: [String] = []
        var isAnswering = false
    }

    /// The most servers in a passage. The limit is needed because a server's task may keep connecting forever.
    private static let mostServers = 16

    @TaskLocal private static var current: Passage?

    /// The servers in the current task's passage.
    static var servers: [String] { current?.state.value.servers ?? [] }

    private let client: TypedWork
    private let state: Confined<State>

    private init(_ simulation: Simulation, client: TypedWork) {
        self.client = client
        state = Confined(simulation, State())
    }

    /// Returns the passage for the current task's new connection to `server`; nil if no typed command caused it.
    package static func reaching(_ server: @autoclosure () -> String, in simulation: Simulation)
        -> Passage?
    {
        guard let passage = current ?? TypedWork.own.map({ Passage(simulation, client: $0) })
        else { return nil }
        if passage.state.value.servers.count < mostServers {
            passage.state.value.servers.append(server())
        }
        return passage
    }

    /// Runs `body`, in which a proxy connects to a server for the client of `connection`.
    package static func continuing<Result, Failure>(
        _ connection: some Sendable, _ body: () async throws(Failure) -> Result
    ) async throws(Failure) -> Result {
        guard let passage = (connection as? any PassageCarrier)?.passage else {
            return try await body()
        }
        return try await $current.withValue(passage) { () async -> Swift.Result<Result, Failure> in
            do throws(Failure) { return .success(try await body()) } catch {
                return .failure(error)
            }
        }.get()
    }

    /// Runs `body`, in which a web server answers a request. `exchange` turns the answer into a request record.
    package func answering<Answer>(
        _ body: () async -> Answer, as exchange: (Answer) -> Effect.WebRequest
    ) async -> Answer {
        if state.value.isAnswering { return await Self.$current.withValue(self) { await body() } }
        state.value.isAnswering = true
        let before = state.value.servers
        let answer = await Self.$current.withValue(self) { await body() }
        var request = exchange(answer)
        request.servers = state.value.servers
        request.isVerified = client.isVerified
        client.add(.http(request))
        // The next request on this connection may go to another backend.
        state.value = State(servers: before)
        return answer
    }
}

/// A connection that knows its `Passage`.
package protocol PassageCarrier: Sendable {
    var passage: Passage? { get }
}
