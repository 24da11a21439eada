import Encoding
import PodNetwork
import Simulation
import Userland

/// `conntrack -L`: lists each connection with its addresses in both directions (original and reply).
///
/// Differs: `conntrack` lists only translated connections, for two minutes from their start and
/// without their TCP state.
struct ConntrackProgram: Applet {
    static let usage = "-L [-s ADDRESS] [-d ADDRESS] [-p tcp|udp]"

    func main(_ call: Call) async throws -> Int32 {
        guard call.arguments.contains("-L") else {
            throw AppletFailure.unsupported(call.arguments.first ?? "a call without -L")
        }
        let options = try Options(call.arguments, "Ls:d:p:")
        let flows = call.rules.flows.filter { flow in
            let own = [
                "\(flow.original.source.address)", "\(flow.original.destination.address)",
                flow.original.transport.name,
            ]
            return zip("sdp", own).allSatisfy { [nil, $1].contains(options[String($0)]) }
        }
        for flow in flows {
            let there = flow.original
            let back = flow.translated
            let head =
                (there.transport == .tcp ? "tcp      6" : "udp      17")
                + " \(Int(call.simulation.now.duration(to: flow.expiry).inSeconds))"
            try await call.print(
                "\(head) \(tuple(there.source, there.destination)) \(tuple(back.destination, back.source)) mark=0 use=1"
            )
        }
        return try await call.fail(
            "conntrack v1.4.7 (conntrack-tools): \(flows.count) flow entries have been shown.",
            status: 0)
    }

    private func tuple(_ from: Endpoint, _ to: Endpoint) -> String {
        "src=\(from.address) dst=\(to.address) sport=\(from.port) dport=\(to.port)"
    }
}
