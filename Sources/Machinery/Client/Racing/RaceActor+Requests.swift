package import API
import Encoding
import Simulation

extension RaceActor {
    /// A request that changes an object of the race.
    package struct Write: Sendable {
        package let info: RequestInfo
        /// The request body: the object, the patch or the `DeleteOptions`.
        package let body: Value?

        package init(_ request: APIRequest) {
            info = RequestInfo(request)
            body = if case .value(let value) = request.body { value } else { nil }
        }

        /// The name of the object. The name is empty if the API server is to generate it.
        package var name: NamespacedName {
            let name = info.name.isEmpty ? body["metadata"]["name"].string ?? "" : info.name
            return NamespacedName(namespace: info.namespace, name: name)
        }
    }

    typealias Transmission = (APIRequest) async throws(Status) -> APIResponse

    /// Sends a request of the actor. A write to an object of the scope waits for a move first.
    func send(_ request: APIRequest, through transmit: Transmission) async throws(Status)
        -> APIResponse
    {
        guard !hasEnded else { throw KubeClient.cancellation }
        guard let write = heldWrite(in: request) else {
            return try await answer(to: request, through: transmit).get()
        }
        let permit: Permit?
        do { permit = try await wait { .write(write) } } catch {
            simulation.history.found("the process has ended here, before its next write")
            simulation.history.waits(for: "its restart")
            throw KubeClient.cancellation
        }
        if let fault = permit?.fault, !fault.isHandled { throw fault.status }
        var request = request
        // The API server keeps the trace of a request that has this header.
        request.headers["Kubarium-Actor"] = role.name
        let result = await answer(to: request, through: transmit)
        let object = result.map { response -> Value? in
            if case .value(let value) = response.body { value } else { nil }
        }
        note(.write(write, object))
        if let fault = permit?.fault { throw fault.status }
        return try result.get()
    }

    private func heldWrite(in request: APIRequest) -> Write? {
        guard request.method != "GET" else { return nil }
        let write = Write(request)
        let resource = write.info.resource
        // A token request stores nothing, so it needs no move.
        guard write.info.subresource != "token", !isSettingUp || resource != "leases",
            role.scope.contains(write.name, of: resource)
        else { return nil }
        return write
    }

    private func answer(to request: APIRequest, through transmit: Transmission) async
        -> Result<APIResponse, Status>
    {
        openRequests.value += 1
        defer { openRequests.value -= 1 }
        return await Self.apart { () async -> Result<APIResponse, Status> in
            do throws(Status) { return .success(try await transmit(request)) } catch {
                return .failure(error)
            }
        }
    }

    /// Runs `body` with ``current`` set to nil, so that nothing in `body` waits for a move.
    ///
    /// Use it where another program would inherit the actor from the task: the API server, and the
    /// containers that a kubelet starts.
    package static func apart<Success, Failure>(_ body: () async throws(Failure) -> Success)
        async throws(Failure) -> Success
    {
        guard current != nil else { return try await body() }
        let result = await $current.withValue(nil) { () async -> Result<Success, Failure> in
            do throws(Failure) { return .success(try await body()) } catch {
                return .failure(error)
            }
        }
        return try result.get()
    }
}
