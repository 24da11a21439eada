import API
import Simulation

/// `kubectl port-forward`: forwards local ports to a pod.
///
/// ```
///   curl ──▶ 127.0.0.1:8080 of this machine ──▶ API server ──▶ kubelet ──▶ the pod's port 80
/// ```
/// Upstream: kubectl pkg/cmd/portforward/portforward.go.
enum KubectlPortForward {
    static let spec = CommandSpec(
        "port-forward", summary: "Forward one or more local ports to a pod",
        flags: [.list("address"), .duration("pod-running-timeout")], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        guard invocation.arguments.count > 1, let target = invocation.arguments.first else {
            throw invocation.usage("TYPE/NAME and list of ports are required for port-forward")
        }
        guard let host = invocation.environment.host else {
            throw .message("this kubectl runs where no port can be opened")
        }
        let owner = try await PodTarget.owner(target, invocation)
        let pod = try await PodTarget.pod(of: owner, invocation)
        let names = PortNames(pod: pod, service: owner.mapping.kind == "Service" ? owner : nil)
        var ports: [ForwardedPort] = []
        for word in invocation.arguments.dropFirst() {
            ports.append(try ForwardedPort(try names.inNumbers(word)))
        }
        let phase = pod.object["status"]["phase"].string ?? ""
        guard phase == "Running" else {
            throw .message(
                "unable to forward port because pod is not running. Current status=\(phase)")
        }
        let addresses = try ListenAddress.parse(invocation.flags.list("address"))
        let forwarder = PortForwarder(
            invocation, host: host, ports: try await connect(to: pod, invocation))
        // Ctrl-C is the normal way to end this command.
        host.endOnInterrupt()
        try await forwarder.run(ports, at: addresses)
    }

    private static func connect(
        to pod: ResourceInfo, _ invocation: Invocation
    ) async throws(KubectlError) -> any PodPorts {
        let response: APIResponse
        do {
            response = try await invocation.client().send("POST", pod.path("portforward"))
        } catch { throw error.wrapped("error upgrading connection: ") }
        guard case .upgrade(.ports(let ports)) = response.body else {
            throw .message("error upgrading connection: empty server response")
        }
        return ports
    }
}

/// Resolves the named ports of a pod's containers and of its Service.
struct PortNames {
    let pod: ResourceInfo
    /// The Service, if the command line names one. The given ports are then ports of that Service.
    let service: ResourceInfo?

    /// Replaces port names with numbers: `8080:http` becomes `8080:80`.
    func inNumbers(_ word: String) throws(KubectlError) -> String {
        let parts = word.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        let (local, remote) = parts.count == 2 ? (parts[0], parts[1]) : (parts[0], parts[0])
        guard let service else {
            let number = Int(remote) == nil ? String(try containerPort(named: remote)) : remote
            return local == remote ? number : "\(local):\(number)"
        }
        let (port, target) = try servicePort(remote, of: service)
        return "\(local == remote ? port : local):\(target)"
    }

    private func containerPort(named name: String) throws(KubectlError) -> Int {
        let spec = pod.object["spec"]
        for list in ["containers", "initContainers"] {
            for container in spec[list].array ?? [] {
                let port = container["ports"].array?.first { $0["name"].string == name }
                if let number = port?["containerPort"].int { return number }
            }
        }
        throw .message("Pod '\(pod.name)' does not have a named port '\(name)'")
    }

    /// A Service's port, and the container's port behind it.
    private func servicePort(
        _ word: String, of service: ResourceInfo
    ) throws(KubectlError) -> (port: String, target: String) {
        let spec = service.object["spec"]
        let ports = spec["ports"].array ?? []
        let number = Int(word)
        guard
            let port = ports.first(where: {
                number == nil ? $0["name"].string == word : $0["port"].int == number
            })
        else {
            throw .message(
                number == nil
                    ? "Service '\(service.name)' does not have a named port '\(word)'"
                    : "Service \(service.name) does not have a service port \(word)")
        }
        let own = String(port["port"].int ?? 0)
        // A headless Service does not map ports, so the pod's port is the same.
        if spec["clusterIP"].string == "None" { return (own, own) }
        if let name = port["targetPort"].string {
            return (own, String(try containerPort(named: name)))
        }
        return (own, port["targetPort"].int.map { String($0) } ?? own)
    }
}

/// A local port, and the pod port to which it is forwarded.
struct ForwardedPort: Sendable {
    /// The local port; 0 for any free port.
    var local: Int
    var remote: Int

    /// Reads `8080:80`, `:80` and `80`.
    ///
    /// Upstream: client-go tools/portforward/portforward.go parsePorts.
    init(_ text: String) throws(KubectlError) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        let first = parts[0]
        let last = parts[parts.count - 1]
        local = try Self.number(first.isEmpty && parts.count > 1 ? "0" : first, "local")
        remote = try Self.number(last, "remote")
        guard remote > 0 else { throw .message("remote port must be > 0") }
    }

    private static func number(_ text: String, _ side: String) throws(KubectlError) -> Int {
        if let number = UInt16(text), !text.hasPrefix("+") { return Int(number) }
        let isNumber = !text.isEmpty && text.utf8.allSatisfy { (48...57).contains($0) }
        throw .message(
            "error parsing \(side) port '\(text)': strconv.ParseUint: parsing \"\(text)\": "
                + (isNumber ? "value out of range" : "invalid syntax"))
    }
}

/// Where to listen: an address of this machine.
struct ListenAddress: Hashable, Sendable {
    var text: String
    /// `tcp4` or `tcp6`, as Go calls them.
    var network: String { text.contains(":") ? "tcp6" : "tcp4" }

    /// `localhost` means both 127.0.0.1 and ::1. Listening on one of them is enough.
    static func parse(_ words: [String]) throws(KubectlError) -> [ListenAddress] {
        var found: Set<String> = []
        for word in words.isEmpty ? ["localhost"] : words {
            if word == "localhost" {
                found.formUnion(["127.0.0.1", "::1"])
            } else if isAddress(word) {
                found.insert(word)
            } else {
                throw .message("\(word) is not a valid IP")
            }
        }
        return found.sorted().map { ListenAddress(text: $0) }
    }

    private static func isAddress(_ word: String) -> Bool {
        if word.contains(":") { return word.allSatisfy { $0.isHexDigit || ":.".contains($0) } }
        let parts = word.split(separator: ".", omittingEmptySubsequences: false)
        return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
    }

    /// `127.0.0.1:80` or `[::1]:80`.
    func with(port: Int) -> String {
        text.contains(":") ? "[\(text)]:\(port)" : "\(text):\(port)"
    }
}
