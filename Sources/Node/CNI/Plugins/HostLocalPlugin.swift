import API
import Encoding
import Machine

/// `host-local`: allocates the addresses of a range sequentially, and keeps a file for each address.
///
/// Upstream: containernetworking/plugins plugins/ipam/host-local.
/// Differs: `host-local` uses only the first range, and only IPv4.
struct HostLocalPlugin: Plugin {
    func add(_ call: Invocation) throws(PluginError) -> Value {
        let ipam = call.configuration["ipam"]
        let range = ipam["ranges"].array?.first?.array?.first ?? ipam
        guard let text = range["subnet"].string else {
            throw PluginError(message: "no IP ranges specified")
        }
        guard let subnet = IPv4Block(text) else {
            throw PluginError(message: "invalid CIDR address: \(text)")
        }
        func address(_ name: String, or offset: Int) -> IPv4Address {
            IPv4Address(range[name].string ?? "") ?? subnet[offset]
        }
        let first = address("rangeStart", or: 1)
        let last = address("rangeEnd", or: subnet.count - 2)
        let gateway = address("gateway", or: 1)
        guard subnet.count >= 4, first <= last, subnet.contains(first), subnet.contains(last) else {
            throw PluginError(
                message: "invalid range set 0: \(first)-\(last) is no range in \(subnet)")
        }
        let chosen = try reserve(in: Int(first.bits)...Int(last.bits), except: gateway, call)
        guard let chosen else {
            throw PluginError(
                message:
                    "failed to allocate for range 0: no IP addresses available in range set: \(first)-\(last)"
            )
        }
        var result: Value = [
            "ips": [
                [
                    "address": .string("\(chosen)/\(subnet.prefixLength)"),
                    "gateway": .string("\(gateway)"),
                ]
            ]
        ]
        result["routes"] = ipam["routes"]
        return result
    }

    func delete(_ call: Invocation) {
        let files = call.machine.files
        let directory = directory(call)
        for name in (try? files.list(directory)) ?? []
        where (try? files.read("\(directory)/\(name)")) == Array(holder(call).utf8) {
            try? files.remove("\(directory)/\(name)")
        }
    }

    /// Reserves the first free address after the most recently allocated one.
    private func reserve(
        in range: ClosedRange<Int>, except gateway: IPv4Address, _ call: Invocation
    ) throws(PluginError) -> IPv4Address? {
        let files = call.machine.files
        let directory = directory(call)
        let marker = directory + "/last_reserved_ip.0"
        let previous = IPv4Address(files.text(marker) ?? "").map { Int($0.bits) } ?? 0
        let start = range.contains(previous) ? previous - range.lowerBound + 1 : 0
        let candidates = (0..<range.count).lazy.map {
            IPv4Address(bits: UInt32(range.lowerBound + (start + $0) % range.count))
        }
        guard
            let free = candidates.first(where: {
                $0 != gateway && !files.exists("\(directory)/\($0)")
            })
        else { return nil }
        do {
            try files.put("\(directory)/\(free)", holder(call))
            try files.put(marker, free.description)
        } catch { throw PluginError(message: "mkdir \(directory): \(error.text.lowercased())") }
        return free
    }

    private func directory(_ call: Invocation) -> String {
        (call.configuration["ipam"]["dataDir"].string ?? "/var/lib/cni/networks") + "/"
            + call.networkName
    }

    private func holder(_ call: Invocation) -> String { "\(call.containerID)\r\n\(call.interface)" }
}
