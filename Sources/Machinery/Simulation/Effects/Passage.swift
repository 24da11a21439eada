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

    /// A limit, because a task that a server starts may keep connecting forever. Unit: servers.
    private static let mostServers = 16

    @TaskLocal private static var current: Passage?

    /// The servers of the passage that the current task serves.
    static var servers: [String] { current?.state.value.servers ?? [] }

    private let client: TypedWork
    private let state: Confined<State>

    private init(_ simulation: Simulation, client: TypedWork) {
        self.client = client
        state = Confined(simulation, State())
    }

    /// The passage of a connection that the current task has opened to `server`; nil if no typed command has caused it.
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

    /// Runs `body`, in which a web server answers a request. `exchange` describes the request with that answer.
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
