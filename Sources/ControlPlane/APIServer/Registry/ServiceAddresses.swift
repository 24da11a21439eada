import API
import Encoding
import Kinds
import Simulation

/// Chooses cluster IPs and node ports for services.
///
/// ```
///   10.96.0.0/12   first part (dynamic last)   rest: chosen at random
///   30000-32767    first 86 (dynamic last)     rest: chosen at random
/// ```
/// As in upstream, the lower part of a range is reserved for Services that request a specific value. Other Services get
/// a value from that part only when the upper part is full. The allocated values are read from the Services.
///
/// Upstream: kubernetes pkg/registry/core/service/ipallocator, portallocator.
struct ServiceAddresses: Sendable {
    /// The ranges for cluster IPs. The first range with a free address is used.
    var ranges: [AddressRange]
    let nodePorts: ClosedRange<Int>

    init(range: AddressRange, nodePorts: ClosedRange<Int> = 30_000...32_767) {
        self.ranges = [range]
        self.nodePorts = nodePorts
    }

    // MARK: - Giving

    /// Tells whether an address or a node port is in use by anything other than the current Service.
    struct Taken {
        var hasAddress: (UInt32) -> Bool
        var hasPort: (Int) -> Bool
    }

    /// Allocates a Service's addresses and ports. Returns errors for requested values that cannot
    /// be allocated.
    func allocate(_ service: inout Value, taken: Taken, random: RandomStream) -> FieldErrorList {
        allocateIP(&service, taken: taken, random: random)
            + allocatePorts(&service, taken: taken, random: random)
    }

    static func nodePorts(of service: Value) -> [Int] {
        let ports = (service["spec"]["ports"].array ?? []).map { $0["nodePort"] }
        return (ports + [service["spec"]["healthCheckNodePort"]]).compactMap(\.int)
    }

    private func allocateIP(
        _ service: inout Value, taken: Taken, random: RandomStream
    ) -> FieldErrorList {
        guard service["spec"]["type"].string ?? "ClusterIP" != "ExternalName" else { return [] }
        let asked = service["spec"]["clusterIP"].string ?? ""
        guard asked != "None" else { return [] }
        let address: String
        if asked.isEmpty {
            guard
                let free = ranges.lazy.compactMap({ $0.free(besides: taken.hasAddress, random) })
                    .first
            else {
                return [
                    .internalError(
                        "spec.clusterIPs", "failed to allocate a serviceIP: range is full")
                ]
            }
            address = NetworkAddress(number: free).text
        } else {
            if NetworkAddress(asked)?.isLong == true {
                return [
                    .invalid(
                        "spec.clusterIPs[0]", [.string(asked)],
                        "IPv6 is not configured on this cluster")
                ]
            }
            if let problem = problem(asked, taken) {
                return [.invalid("spec.clusterIPs", [.string(asked)], problem)]
            }
            address = asked
        }
        place(&service, clusterIP: address)
        return []
    }

    private func problem(_ asked: String, _ taken: Taken) -> String? {
        guard let address = NetworkAddress(asked)?.number,
            ranges.contains(where: { $0.contains(address) })
        else {
            return "failed to allocate IP \(asked): "
                + "the provided network does not match the current range"
        }
        return taken.hasAddress(address)
            ? "failed to allocate IP \(asked): provided IP is already allocated" : nil
    }

    /// Sets `clusterIP` and `clusterIPs` in the Service's spec.
    private func place(_ service: inout Value, clusterIP: String) {
        var spec = service["spec"].object ?? Object()
        spec["clusterIP"] = .string(clusterIP)
        spec["clusterIPs"] = [.string(clusterIP)]
        service["spec"] = .object(spec)
    }

    private func allocatePorts(
        _ service: inout Value, taken: Taken, random: RandomStream
    ) -> FieldErrorList {
        let type = service["spec"]["type"].string ?? "ClusterIP"
        guard type == "NodePort" || type == "LoadBalancer",
            var ports = service["spec"]["ports"].array
        else { return [] }
        var given: Set<Int> = []
        func isTaken(_ port: Int) -> Bool { given.contains(port) || taken.hasPort(port) }
        if type == "LoadBalancer" {
            let problems = allocateHealthCheck(&service, taken.hasPort, &given, random)
            if !problems.isEmpty || !ServiceDefaults.hasNodePorts(service["spec"]) {
                return problems
            }
        }
        var errors: FieldErrorList = []
        // The node port for each `port`. Entries that differ only in protocol share one node port.
        var own: [Int: Int] = [:]
        // Reserve the requested node ports first, so that a random choice cannot take one of them.
        for (index, port) in ports.enumerated() {
            guard let asked = port["nodePort"].int, asked != 0 else { continue }
            let path = FieldPath("spec.ports").index(index).child("nodePort")
            if !nodePorts.contains(asked) {
                errors.append(
                    .invalid(
                        path, .int(Int64(asked)),
                        "provided port is not in the valid range. The range of valid ports is "
                            + "\(nodePorts.lowerBound)-\(nodePorts.upperBound)"))
            } else if isTaken(asked) {
                errors.append(
                    .invalid(path, .int(Int64(asked)), "provided port is already allocated"))
            }
            own[port["port"].int ?? 0] = asked
        }
        given.formUnion(own.values)
        for index in ports.indices where ports[index]["nodePort"].int ?? 0 == 0 {
            let port = ports[index]["port"].int ?? 0
            guard let free = own[port] ?? freePort(isTaken, random) else {
                errors.append(
                    .internalError(
                        FieldPath("spec.ports").index(index).child("nodePort"),
                        "failed to allocate a nodePort: range is full"))
                break
            }
            given.insert(free)
            own[port] = free
            ports[index]["nodePort"] = .int(Int64(free))
        }
        service["spec"]["ports"] = .array(ports)
        return errors
    }

    /// Allocates `healthCheckNodePort` if needed: a load balancer probes it for node-local
    /// endpoints.
    private func allocateHealthCheck(
        _ service: inout Value, _ isTaken: (Int) -> Bool, _ given: inout Set<Int>,
        _ random: RandomStream
    ) -> FieldErrorList {
        guard service["spec"]["externalTrafficPolicy"].string == "Local" else { return [] }
        let asked = service["spec"]["healthCheckNodePort"].int ?? 0
        let path = FieldPath("spec.healthCheckNodePort")
        if asked != 0, isTaken(asked) {
            return [.invalid(path, .int(Int64(asked)), "provided port is already allocated")]
        }
        guard let port = asked != 0 ? asked : freePort(isTaken, random) else {
            return [.internalError(path, "failed to allocate a nodePort: range is full")]
        }
        given.insert(port)
        service["spec"]["healthCheckNodePort"] = .int(Int64(port))
        return []
    }

    private func freePort(_ isTaken: (Int) -> Bool, _ random: RandomStream) -> Int? {
        let reserved = min(128, max(16, nodePorts.count / 32))
        let upper = nodePorts.count - reserved
        if upper > 0 {
            let start = random.int(in: 0..<upper)
            for step in 0..<upper {
                let candidate = nodePorts.lowerBound + reserved + (start + step) % upper
                if !isTaken(candidate) { return candidate }
            }
        }
        return nodePorts.prefix(reserved).first { !isTaken($0) }
    }
}
