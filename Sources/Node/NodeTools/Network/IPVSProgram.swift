import PodNetwork
import Userland

/// `ipvsadm`: lists and deletes the kernel's virtual services and their destinations.
///
/// Differs: `ipvsadm` shows as `InActConn` all connections that a server has been given.
struct IPVSProgram: Applet {
    static let usage = "-Ln [-t|-u SERVICE] | -C | -D -t|-u SERVICE | -d -t|-u SERVICE -r SERVER"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call.arguments, "LlnCDdt:u:r:", long: ["list": "L", "numeric": "n", "clear": "C"])
        let rules = call.rules
        let named = options["t"] ?? options["u"]
        let index = rules.virtualServices.firstIndex {
            $0.frontend.description == named && ($0.transport == .tcp) == options.has("t")
        }
        if index == nil, named != nil || options.has("D") || options.has("d") {
            return try await call.fail("No such service")
        }
        if options.has("C") {
            rules.virtualServices = []
        } else if options.has("D"), let index {
            rules.virtualServices.remove(at: index)
        } else if options.has("d"), let index {
            guard
                let server = rules.virtualServices[index].servers.firstIndex(where: {
                    $0.description == options["r"]
                })
            else {
                return try await call.fail("No such destination")
            }
            rules.virtualServices[index].servers.remove(at: server)
        } else {
            let services = index.map { [rules.virtualServices[$0]] } ?? rules.virtualServices
            if index == nil { try await call.print("IP Virtual Server version 1.2.1 (size=4096)") }
            try await call.print([
                "Prot LocalAddress:Port Scheduler Flags",
                "  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn",
            ])
            try await call.print(
                services.sorted {
                    ($0.transport.name, $0.frontend) < ($1.transport.name, $1.frontend)
                }.flatMap(lines))
        }
        return 0
    }

    private func lines(_ service: VirtualService) -> [String] {
        [
            "\(service.transport.rawValue)  \(service.frontend) rr"
                + (service.persistence.map { " persistent \($0)" } ?? "")
        ]
            + service.servers.map {
                "  -> \($0.description.leftAligned(28)) Masq    1      0          \(service.connections[$0] ?? 0)"
            }
    }
}
