import API
import Encoding
import PodNetwork
import Simulation
import Userland

/// HTTP, HTTPS and gRPC probes.
///
/// Upstream: kubernetes pkg/probe/http/http.go, pkg/probe/grpc/grpc.go.
extension Prober {
    /// The maximum number of redirects on the same host. A redirect to another host makes the probe succeed with a
    /// warning.
    private static let redirectsMax = 10

    func get(
        _ get: HTTPGetAction, _ container: Container, podIP: String?, timeout: Duration
    ) async -> Outcome {
        guard let target = target(get.port, get.host, container, podIP) else {
            return Self.noTarget(host: get.host)
        }
        let path = get.path.hasPrefix("/") ? get.path : "/" + get.path
        let url = "\(get.scheme.lowercased())://\(target)\(path)"
        var headers = HTTPHeaders([
            ("User-Agent", "kube-probe/1.36"), ("Accept", "*/*"),
        ])
        for header in get.httpHeaders { headers[header.name] = header.content }
        let request = HTTPRequest(method: "GET", target: path, headers: headers)
        return await limited(timeout) {
            await follow(request, to: target, isSecure: get.scheme == "HTTPS", url: url)
        } onTimeout: {
            Outcome(
                problem: "Get \"\(url)\": context deadline exceeded (Client.Timeout exceeded while "
                    + "awaiting headers)")
        }
    }

    private func follow(
        _ request: HTTPRequest, to target: SocketAddress, isSecure: Bool, url: String
    ) async -> Outcome {
        var request = request
        for _ in 0...Self.redirectsMax {
            let response: HTTPResponse
            do throws(ProbeFailure) {
                response = try await send(request, to: target, isSecure: isSecure)
            } catch {
                return Outcome(problem: "Get \"\(url)\": \(error.text)")
            }
            guard [301, 302, 303, 307, 308].contains(response.status),
                let location = response.headers["Location"]
            else {
                if (200..<400).contains(response.status) { return Outcome() }
                return Outcome(
                    problem: "HTTP probe failed with statuscode: \(response.status)",
                    isBadStatus: true)
            }
            if let next = Self.localPath(location, of: target) {
                request.target = next
            } else {
                return Outcome(
                    warning: "Probe terminated redirects, Response body: "
                        + String(decoding: response.body, as: UTF8.self))
            }
        }
        return Outcome(problem: "Get \"\(url)\": stopped after 10 redirects")
    }

    /// The path of a redirect to the same host; nil for a redirect to another host.
    private static func localPath(_ location: String, of target: SocketAddress) -> String? {
        if location.hasPrefix("/"), !location.hasPrefix("//") { return location }
        let parts = location.split(separator: "/", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count == 3, parts[0].hasPrefix("http") else { return nil }
        let rest = parts[2].split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        guard rest[0].prefix(while: { $0 != ":" }) == "\(target.address)" else { return nil }
        return "/" + (rest.count > 1 ? rest[1] : "")
    }

    /// Calls the container's gRPC health service.
    func check(_ service: GRPCAction, podIP: String?, timeout: Duration) async -> Outcome {
        guard let address = IPv4Address(podIP ?? "") else {
            return Outcome(problem: "invalid port or host")
        }
        let target = SocketAddress(address, service.port)
        let unreachable = Outcome(
            problem: "timeout: failed to connect service \"\(target)\" within "
                + "\(GoDuration.text(timeout)): context deadline exceeded")
        return await limited(timeout) {
            let request = GRPCHealth.request(service: service.service ?? "")
            guard let response = try? await send(request, to: target, isSecure: false) else {
                return unreachable
            }
            switch GRPCHealth.status(in: response) {
            case 1: return Outcome()
            case nil:
                return Outcome(
                    problem: "error: this server does not implement the grpc health protocol "
                        + "(grpc.health.v1.Health)")
            default:
                return Outcome(problem: "service unhealthy (responded with \"NOT_SERVING\")")
            }
        } onTimeout: {
            unreachable
        }
    }

    /// The reason why no response arrived, worded like Go's error message.
    private struct ProbeFailure: Error { var text: String }

    /// Sends one request; like upstream, does not verify certificates.
    private func send(
        _ request: HTTPRequest, to target: SocketAddress, isSecure: Bool
    ) async throws(ProbeFailure) -> HTTPResponse {
        let connection: Connection
        do throws(SocketError) { connection = try await network.connect(to: target) } catch {
            throw ProbeFailure(text: dialText(target, error))
        }
        defer { connection.close() }
        var request = request
        request.headers["Host"] = request.headers["Host"] ?? target.description
        request.headers["Connection"] = "close"
        let reader = HTTP1.Reader(simulation, connection)
        do {
            if isSecure {
                _ = try await connection.startTLS(
                    TLSClientOptions(serverName: target.address.description))
            }
            try await HTTP1.writeRequest(request, to: connection)
            var response = try await HTTP1.readResponseHead(from: reader)
            var body = try HTTP1.body(of: response, method: request.method, from: reader)
            // Read only as much of the body as a message can show. Upstream: `maxRespBodyLength`.
            while response.body.count < 10_240, let piece = try await body.next() {
                response.body += piece
            }
            return response
        } catch {
            throw ProbeFailure(text: "EOF")
        }
    }
}
