import Encoding
import Etcd
import Simulation

/// A function that sends one request to an etcd service and returns the response.
typealias Request<Response> =
    @Sendable (any EtcdService) async throws(EtcdError) -> Response

/// Why a request to one endpoint failed: what the client logs, and what the command prints.
struct RequestFailure: Error {
    var code: String
    var logged: String
    var printed: String
    var isCancelled = false
}

extension Result {
    /// The failure; nil for a success.
    var failure: Failure? { if case .failure(let failure) = self { failure } else { nil } }
}

extension Session {
    /// Carries out one request at one of the endpoints that can be reached.
    ///
    /// - Throws: An `Exit` with the client's warning, followed by the error.
    func call<Response: Sendable>(
        _ method: String, key: Key? = nil, value: [UInt8] = [], at chosen: [EtcdEndpoint]? = nil,
        wrap: (String) -> String = { $0 }, _ request: @escaping Request<Response>
    ) async throws(Exit) -> Response {
        let (store, endpoint) = try await reach(method, key: key, at: chosen)
        do {
            let response = try await withinTimeout { () async throws(EtcdError) in
                try await request(store)
            }
            report(method, key, value, endpoint, .ok)
            return response
        } catch .cancelled {
            report(method, key, value, endpoint, .failed)
            throw Exit(.cancelled, lines: "")
        } catch {
            report(method, key, value, endpoint, error == .timeout ? .timedOut : .failed)
            let line = warning(method, code: error.grpcCode.name, error.description)
            throw Exit(.error, lines: line + "\nError: " + wrap(error.description) + "\n")
        }
    }

    /// Sends one request to one endpoint. An unreachable endpoint uses up the timeout.
    ///
    /// - Throws: If the command cannot continue, because a file is missing or the command was interrupted.
    func attempt<Response: Sendable>(
        _ method: String, key: Key? = nil, at endpoint: EtcdEndpoint,
        _ request: @escaping Request<Response>
    ) async throws(Exit) -> Result<Response, RequestFailure> {
        let store: any EtcdService
        do { store = try await resolve(endpoint) } catch {
            switch error {
            case .unusableFile(let text): throw Exit(.badArguments, text)
            case .unreachable(let text):
                report(method, key, [], endpoint, .unreachable)
                try await waitForTimeout()
                return .failure(
                    RequestFailure(
                        code: "DeadlineExceeded", logged: lastError(text),
                        printed: EtcdError.timeout.description))
            }
        }
        let named = try await authenticated(store)
        do {
            let response = try await withinTimeout { () async throws(EtcdError) in
                try await request(named)
            }
            report(method, key, [], endpoint, .ok)
            return .success(response)
        } catch {
            report(method, key, [], endpoint, error == .timeout ? .timedOut : .failed)
            return .failure(
                RequestFailure(
                    code: error.grpcCode.name, logged: error.description,
                    printed: error.description, isCancelled: error == .cancelled))
        }
    }

    /// Connects to a reachable endpoint, authenticated as the user.
    ///
    /// If no endpoint is reachable, etcdctl keeps trying until the command times out.
    func connect(
        _ method: String, key: Key? = nil, at chosen: [EtcdEndpoint]? = nil
    ) async throws(Exit) -> any EtcdService {
        let (store, endpoint) = try await reach(method, key: key, at: chosen)
        report(method, key, [], endpoint, .ok)
        return store
    }

    /// The maximum number of bytes of a value that are recorded in an `Effect`.
    private static let reportedBytes = 4096

    private func report(
        _ method: String, _ key: Key?, _ value: [UInt8], _ endpoint: EtcdEndpoint,
        _ outcome: Effect.Outcome
    ) {
        TypedWork.note(.etcd(endpoint: endpoint.hostAndPort, outcome))
        TypedWork.report(
            .etcd(
                method: method, key: key?.description ?? "",
                value: String(decoding: value.prefix(Self.reportedBytes), as: UTF8.self),
                endpoint: endpoint.hostAndPort, outcome
            ))
    }

    /// Returns the endpoints in the order in which a call tries them. The real client uses round robin from a random
    /// start. During a lab's check, the listed order is used, so that the check does not affect later calls.
    private func balancedEndpoints() -> [EtcdEndpoint] {
        let all = endpoints
        guard all.count > 1, !Peek.isActive else { return all }
        let start = simulation.random("etcdctl endpoints").int(in: all.indices)
        return Array(all[start...] + all[..<start])
    }

    /// Connects to the first reachable endpoint in `chosen`. If `chosen` is nil, tries all endpoints.
    private func reach(
        _ method: String, key: Key?, at chosen: [EtcdEndpoint]?
    ) async throws(Exit) -> (any EtcdService, EtcdEndpoint) {
        let endpoints = chosen ?? balancedEndpoints()
        guard !endpoints.isEmpty else {
            throw Exit(.badConnection, "etcdclient: no available endpoints")
        }
        var reason = ""
        for endpoint in endpoints {
            let store: any EtcdService
            do { store = try await resolve(endpoint) } catch {
                switch error {
                case .unusableFile(let text): throw Exit(.badArguments, text)
                case .unreachable(let text): reason = text
                }
                report(method, key, [], endpoint, .unreachable)
                continue
            }
            return (try await authenticated(store), endpoint)
        }
        try await waitForTimeout()
        let line = warning(method, code: "DeadlineExceeded", lastError(reason))
        throw Exit(.error, lines: line + "\nError: context deadline exceeded\n")
    }

    func lastError(_ reason: String) -> String {
        "latest balancer error: connection error: desc = \(GoText.quoted(reason))"
    }

    /// Authenticates the user, and returns the service with the resulting token.
    private func authenticated(
        _ store: any EtcdService
    ) async throws(Exit) -> any EtcdService {
        guard let user else { return store }
        let (name, password) = user
        do {
            let token = try await withinTimeout { () async throws(EtcdError) in
                try await store.authenticate(name: name, password: password).token
            }
            return store.acting(as: EtcdCaller(token: token))
        } catch .authNotEnabled {
            // Authentication is not enabled.
            return store
        } catch {
            let line = warning(
                "Auth/Authenticate", code: error.grpcCode.name, error.description)
            throw Exit(.badConnection, lines: line + "\nError: \(error.description)\n")
        }
    }

    /// Runs a request within the command's timeout.
    ///
    /// - Throws: `.timeout`, or `.cancelled` when the command is interrupted.
    private func withinTimeout<Response: Sendable>(
        _ body: @escaping @Sendable () async throws(EtcdError) -> Response
    ) async throws(EtcdError) -> Response {
        let simulation = simulation
        let limit = flags.duration("command-timeout")
        typealias Outcome = Result<Response, EtcdError>
        let first = await withTaskGroup(of: Outcome.self) { group in
            group.addTask {
                do throws(EtcdError) { return .success(try await body()) } catch {
                    return .failure(error)
                }
            }
            group.addTask {
                let isOver = (try? await simulation.sleep(for: limit)) != nil
                return .failure(isOver ? .timeout : .cancelled)
            }
            let first = await group.next() ?? .failure(.cancelled)
            group.cancelAll()
            return first
        }
        switch first {
        case .success(let response): return response
        case .failure(let error): throw error
        }
    }
}
