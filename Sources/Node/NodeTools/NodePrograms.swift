package import ContainerRuntime
package import Machine
import PodNetwork
import Simulation
import Userland

/// The administrator's programs of one node.
package enum NodePrograms {
    /// The parts of a node that the programs work on.
    package struct Node: Sendable {
        let services: ServiceManager
        let runtime: NodeRuntime

        /// Creates a node from its services and its runtime.
        package init(services: ServiceManager, runtime: NodeRuntime) {
            self.services = services
            self.runtime = runtime
        }
    }

    /// Each program's name, and a closure that creates the program for a given node.
    package static let all: [(name: String, make: @Sendable (Node) -> any Program)] = [
        ("systemctl", { SystemctlProgram(services: $0.services) }),
        ("journalctl", { JournalctlProgram(journal: $0.services.journal) }),
        ("containerd", { ContainerdProgram(runtime: $0.runtime) }),
        ("crictl", { CrictlProgram(runtime: $0.runtime) }),
        ("ctr", { CtrProgram(runtime: $0.runtime) }),
        ("iptables", { _ in IPTablesProgram() }),
        ("iptables-save", { _ in SmallProgram("[-t nat|filter]", IPTablesProgram.save) }),
        ("nft", { _ in NFTProgram() }),
        ("ipvsadm", { _ in IPVSProgram() }),
        ("conntrack", { _ in ConntrackProgram() }),

        ("tcpdump", { _ in TcpdumpProgram() }),
        ("bridge", { _ in SmallProgram("link [show]", bridge) }),
    ]

    /// The programs that do not need a node, so container images can include them too.
    package static let portable: [(String, any Program)] = [
        ("openssl", OpenSSLProgram()), ("jq", JQProgram()), ("yq", YQProgram()),
    ]

    private static func bridge(_ call: Call) async throws -> Int32 {
        guard [["link"], ["link", "show"]].contains(call.arguments) else {
            throw AppletFailure.unsupported((["bridge"] + call.arguments).joined(separator: " "))
        }
        try await call.print(NetworkText(call.process.network).bridgePorts)
        return 0
    }
}

extension Call {
    /// Formats `instant` in the host's time zone, with a strftime(3) format.
    func time(_ instant: SimulatedInstant, _ format: String) -> String {
        TimeFormat.render(
            CivilTime(instant, secondsFromUTC: process.machine.secondsFromUTC), format)
    }

    var rules: PacketRules { process.network.network.rules(of: process.network) }
}
