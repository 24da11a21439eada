import Cluster
import Userland

/// `power [on|off MACHINE]`: the power switches of the cluster's machines.
struct PowerProgram: Applet {
    static let usage = "[on|off MACHINE]"

    let cluster: Cluster

    func main(_ call: Call) async throws -> Int32 {
        guard let word = call.arguments.first else {
            try await call.printTable(
                cluster.machines.map { "\($0.plan.name)\t\($0.isOn ? "on" : "off")" }, padding: 3)
            return 0
        }
        guard ["on", "off"].contains(word), call.arguments.count == 2 else {
            throw AppletFailure("", showsUsage: true)
        }
        guard let node = cluster.node(call.arguments[1]) else {
            throw AppletFailure("there is no machine \(call.arguments[1]); to list them: power")
        }
        guard word == "on" || !node.holdsTerminal else {
            throw AppletFailure("your terminal is on that machine; choose another one")
        }
        if word == "on" { node.powerOn() } else { node.powerOff() }
        try await call.print("\(node.plan.name) is \(word)")
        return 0
    }
}
