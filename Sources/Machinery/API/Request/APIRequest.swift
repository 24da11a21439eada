package import Encoding
package import Simulation

/// A request to the API server, as received.
///
/// Requests from a real socket and from a component inside the cluster use the same type. The
/// pipeline cannot tell them apart, except that components may pass value trees unencoded.
package struct APIRequest: Sendable {
    /// `GET`, `POST`, `PUT`, `PATCH`, `DELETE`, `HEAD`, `OPTIONS`.
    package var method: String
    /// The path as sent, still percent-encoded, without the query: `/api/v1/pods`.
    package var path: String
    /// The query's pairs, decoded, in order.
    package var query: [(name: String, value: String)]
    package var headers: HTTPHeaders
    package var body: Body
    /// The client at the other end of the connection.
    package var peer: Peer
    /// The caller's own terminal. It is set if an in-process caller runs `exec` with a tty.
    package var terminal: (any Terminal)?

    package init(
        method: String, path: String, query: [(name: String, value: String)] = [],
        headers: HTTPHeaders = HTTPHeaders(), body: Body = .none, peer: Peer = Peer()
    ) {
        self.method = method
        self.path = path
        self.query = query
        self.headers = headers
        self.body = body
        self.peer = peer
    }

    package enum Body: Sendable {
        case none
        /// Encoded as the `Content-Type` header says.
        case bytes([UInt8])
        /// An unencoded body from an in-process client: either an object with `apiVersion` and `kind`, or a patch of
        /// the type that `Content-Type` names.
        case value(Value)

        /// The body as it is sent over a socket. A value tree is encoded as JSON.
        package var encoded: [UInt8] {
            switch self {
            case .none: []
            case .bytes(let bytes): bytes
            case .value(let value): JSONWriter.compact(value)
            }
        }
    }

    /// The other end of the connection that a request came on.
    package struct Peer: Sendable {
        /// The client's certificates from the TLS handshake, not yet verified; DER, leaf first.
        package var certificateChain: [[UInt8]]
        package var address: String
        /// The client's port, which identifies its connection; 0 inside the cluster.
        package var port = 0

        package init(certificateChain: [[UInt8]] = [], address: String = "") {
            self.certificateChain = certificateChain
            self.address = address
        }
    }

    /// The path and the query, as they appear in the request line.
    package var target: String { query.isEmpty ? path : path + "?" + URLQuery.format(query) }

    /// The first value of the query parameter `name`.
    package func parameter(_ name: String) -> String? {
        query.first { $0.name == name }?.value
    }

    /// All values of the query parameter `name` (`command` of exec comes several times).
    package func parameters(_ name: String) -> [String] {
        query.filter { $0.name == name }.map(\.value)
    }
}

/// What the API server answers.
package struct APIResponse: Sendable {
    package var status: Int
    package var headers: HTTPHeaders
    package var body: Body

    package init(status: Int, headers: HTTPHeaders = HTTPHeaders(), body: Body) {
        self.status = status
        self.headers = headers
        self.body = body
    }

    package enum Body: Sendable {
        case bytes([UInt8])
        /// An object, list or `Status`, for a caller that asked for `MediaType.valueTree`.
        case value(Value)
        /// A watch: events until the stream ends.
        case watch(WatchStream)
        /// Bytes of unknown length, such as a followed log.
        case stream(any ByteSource)
        /// The connection switches to streams, once client and server have agreed on a protocol.
        case upgrade(RemoteUpgrade)
    }
}

package enum MediaType {
    package static let json = "application/json"
    package static let yaml = "application/yaml"
    package static let protobuf = "application/vnd.kubernetes.protobuf"
    package static let jsonPatch = "application/json-patch+json"
    package static let mergePatch = "application/merge-patch+json"
    package static let strategicMergePatch = "application/strategic-merge-patch+json"
    package static let applyPatch = "application/apply-patch+yaml"
    /// Kubarium's own media type. An in-process client accepts it to get trees instead of bytes.
    package static let valueTree = "application/vnd.kubarium.value-tree"
}

/// Sends a request over the simulated network or directly to a handler, and returns the response.
package protocol APITransport: Sendable {
    /// - Throws: When no answer came at all (refused, unreachable, cancelled).
    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse
}

/// Why a request got no answer.
package enum TransportError: Error, Hashable, Sendable {
    /// The text is the message of Go's client: `dial tcp 192.168.2.204:6443: connect: connection refused`.
    case unreachable(String)
    case cancelled
}
