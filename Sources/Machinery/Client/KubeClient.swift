package import API
package import Encoding
package import Simulation

/// A typed client of the API server: what every component uses to read and write objects.
///
/// It passes value trees, not bytes, when the transport stays inside the process.
package struct KubeClient: Sendable {
    package let transport: any APITransport
    package let simulation: Simulation
    /// Sent with each request as `User-Agent`; becomes the manager in `managedFields`.
    package let userAgent: String
    /// Additional headers for each request, such as a bearer token or impersonation.
    package var headers: HTTPHeaders
    /// Delays requests that come too fast; nil for a client without limits.
    package var limiter: RateLimiter?

    package init(
        transport: any APITransport, simulation: Simulation, userAgent: String,
        headers: HTTPHeaders = HTTPHeaders()
    ) {
        self.transport = transport
        self.simulation = simulation
        self.userAgent = userAgent
        self.headers = headers
    }

    // MARK: - Objects

    package func get<Kind: APIObject>(
        _: Kind.Type = Kind.self, namespace: String = "", name: String
    ) async throws(Status) -> Kind {
        Kind(try await value("GET", path(of: Kind.self, namespace: namespace, name: name)))
    }

    package func list<Kind: APIObject>(
        _: Kind.Type = Kind.self, namespace: String = "", labelSelector: String = "",
        fieldSelector: String = "", resourceVersion: String = ""
    ) async throws(Status) -> ObjectList<Kind> {
        let query = [
            ("labelSelector", labelSelector), ("fieldSelector", fieldSelector),
            ("resourceVersion", resourceVersion),
        ].filter { !$0.1.isEmpty }
        return ObjectList(
            try await value("GET", path(of: Kind.self, namespace: namespace), query: query))
    }

    @discardableResult
    package func create<Kind: APIObject>(_ object: Kind) async throws(Status) -> Kind {
        let path = path(of: Kind.self, namespace: object.metadata.namespace)
        return Kind(try await value("POST", path, body: object.value))
    }

    /// Replaces the object. Throws `.conflict` if the object's resourceVersion is outdated.
    @discardableResult
    package func update<Kind: APIObject>(
        _ object: Kind, subresource: String = ""
    ) async throws(Status) -> Kind {
        Kind(try await value("PUT", path(to: object, subresource: subresource), body: object.value))
    }

    @discardableResult
    package func updateStatus<Kind: APIObject>(_ object: Kind) async throws(Status) -> Kind {
        try await update(object, subresource: "status")
    }

    /// Changes parts of an object; `type` is one of `MediaType`'s patches.
    @discardableResult
    package func patch<Kind: APIObject>(
        _: Kind.Type = Kind.self, namespace: String = "", name: String, subresource: String = "",
        type: String = MediaType.strategicMergePatch, _ patch: Value
    ) async throws(Status) -> Kind {
        var path = path(of: Kind.self, namespace: namespace, name: name)
        if !subresource.isEmpty { path += "/\(subresource)" }
        return Kind(try await value("PATCH", path, body: patch, contentType: type))
    }

    /// Deletes an object. `options` are the members of `DeleteOptions`, such as
    /// `gracePeriodSeconds` or `preconditions`.
    package func delete<Kind: APIObject>(
        _: Kind.Type, namespace: String = "", name: String, options: Value? = nil
    ) async throws(Status) {
        _ = try await value(
            "DELETE", path(of: Kind.self, namespace: namespace, name: name), body: options)
    }

    /// Opens a watch that starts at `resourceVersion`.
    package func watch<Kind: APIObject>(
        _: Kind.Type, namespace: String = "", labelSelector: String = "",
        fieldSelector: String = "", resourceVersion: String
    ) async throws(Status) -> WatchStream {
        let query = [
            ("watch", "true"), ("allowWatchBookmarks", "true"), ("labelSelector", labelSelector),
            ("fieldSelector", fieldSelector), ("resourceVersion", resourceVersion),
        ].filter { !$0.1.isEmpty }
        let response = try await send(
            request("GET", path(of: Kind.self, namespace: namespace), query: query))
        guard case .watch(let stream) = response.body else {
            throw Status(code: 500, reason: .internalError, message: "the server sent no watch")
        }
        return stream
    }

    // MARK: - Any request

    /// Sends a request and returns the object in the response.
    ///
    /// - Throws: The `Status` that the server returned, or `.serviceUnavailable` if the server did
    ///   not answer.
    package func value(
        _ method: String, _ path: String, query: [(String, String)] = [], body: Value? = nil,
        contentType: String = MediaType.json
    ) async throws(Status) -> Value {
        try await value(
            of: request(method, path, query: query, body: body, contentType: contentType))
    }

    /// Sends a request built by ``request(_:_:query:body:contentType:)``.
    package func value(of request: APIRequest) async throws(Status) -> Value {
        let response = try await send(request)
        guard case .value(let value) = response.body else {
            // For an unknown path, the server returns a line of text, not a `Status`.
            if response.status == 404 {
                throw Status(
                    code: 404, reason: .notFound,
                    message: "the server could not find the requested resource")
            }
            throw Status(code: 500, reason: .internalError, message: "the server sent no object")
        }
        return value
    }

    /// Builds a request with this client's headers, for calls that the methods above do not cover.
    package func request(
        _ method: String, _ path: String, query: [(String, String)] = [], body: Value? = nil,
        contentType: String = MediaType.json
    ) -> APIRequest {
        var request = APIRequest(
            method: method, path: path, query: query.map { (name: $0.0, value: $0.1) },
            headers: headers)
        request.headers["Accept"] = MediaType.valueTree
        request.headers["User-Agent"] = userAgent
        if let body {
            request.body = .value(body)
            request.headers["Content-Type"] = contentType
        }
        return request
    }

    /// Sends `request`; a failure that the server reports is thrown.
    package func send(_ request: APIRequest) async throws(Status) -> APIResponse {
        guard let actor = RaceActor.current else { return try await transmit(request) }
        return try await actor.send(request, through: transmit)
    }

    /// The error for a request whose task was cancelled.
    static var cancellation: Status {
        Status(code: 499, reason: .timeout, message: "context canceled")
    }

    private func transmit(_ request: APIRequest) async throws(Status) -> APIResponse {
        if let limiter { do { try await limiter.wait() } catch { throw Self.cancellation } }
        let response: APIResponse
        do { response = try await transport.send(request) } catch {
            switch error {
            case .unreachable(let why):
                throw Status(code: 503, reason: .serviceUnavailable, message: why)
            case .cancelled: throw Self.cancellation
            }
        }
        if response.status >= 400, case .value(let value) = response.body {
            throw Status(value)
                ?? Status(code: response.status, reason: nil, message: "unknown error")
        }
        return response
    }

    /// Returns a path such as `/api/v1/namespaces/default/pods/web` or `/apis/apps/v1/deployments`.
    package func path<Kind: APIObject>(
        of _: Kind.Type, namespace: String = "", name: String = ""
    ) -> String {
        let resource = Kind.resource
        var segments: [String] = []
        segments.reserveCapacity(7)
        segments.append(resource.group.isEmpty ? "api" : "apis")
        if !resource.group.isEmpty { segments.append(resource.group) }
        segments.append(resource.version)
        if Kind.isNamespaced, !namespace.isEmpty { segments += ["namespaces", namespace] }
        segments.append(resource.resource)
        if !name.isEmpty { segments.append(name) }
        return String(joining: segments, each: UInt8(ascii: "/"))
    }

    private func path<Kind: APIObject>(to object: Kind, subresource: String) -> String {
        let metadata = object.metadata
        let path = path(of: Kind.self, namespace: metadata.namespace, name: metadata.name)
        return subresource.isEmpty ? path : "\(path)/\(subresource)"
    }
}

/// A list of objects as of one revision.
package struct ObjectList<Kind: APIObject>: Sendable {
    package var items: [Kind]
    package var resourceVersion: String

    package init(_ value: Value) {
        items = value["items"].array?.map { Kind($0) } ?? []
        resourceVersion = value["metadata"]["resourceVersion"].string ?? ""
    }
}
