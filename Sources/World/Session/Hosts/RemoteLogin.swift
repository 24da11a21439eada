import Cluster
import Machine
import PodNetwork
import Simulation
import Userland

/// Finds the machine that `ssh` or `scp` names, and gives it the session's own programs.
///
/// Differs: `ssh` needs no key or password and knows only the user root; no sshd runs.
struct RemoteLogin: Sendable {
    let cluster: Cluster
    /// The programs that a session adds to those of every host.
    let programs: [String]

    /// Installs the session's programs and the shell's profile at the first login.
    func prepare(_ node: ClusterNode) throws(FileError) {
        guard !node.files.exists("/etc/profile") else { return }
        // A bare machine gets kubectl only when its package is installed.
        let isBare = cluster.topology.isBare
        try node.files.install(programs.filter { !isBare || $0 != "kubectl" }, in: "/usr/local/bin")
        for path in ["/bin/kubectl", "/usr/bin/kubectl"] where !isBare && !node.files.exists(path) {
            try node.files.link(path, to: "/usr/local/bin/kubectl")
        }
        try node.files.put("/etc/profile", MasterHost.profile)
    }

    /// The machine `[root@]HOST` and the route to it. Throws if the machine is unreachable.
    func connect(to target: String, _ call: Call) async throws -> (
        node: ClusterNode, route: SimulatedNetwork.Route
    ) {
        let host = String(target.trimmingPrefix("root@"))
        guard !host.contains("@") else {
            throw AppletFailure("\(target): Permission denied; log in as root", status: 255)
        }
        let address = try? await WebClient(process: call.process).resolve(host)
        guard let node = cluster.machines.first(where: { $0.plan.address == address }) else {
            let names = cluster.machines.prefix(4).map(\.plan.name).joined(separator: ", ")
            let problem =
                address == nil
                ? "Could not resolve hostname \(host)"
                : "connect to host \(host) port 22: Connection refused"
            throw AppletFailure("\(problem)\nTry one of: \(names)", status: 255)
        }
        let route: SimulatedNetwork.Route
        do throws(SocketError) {
            route = try cluster.network.route(
                from: call.process.network, to: Endpoint(node.plan.address, 22))
        } catch {
            if error == .refused {
                throw AppletFailure(
                    "connect to host \(host) port 22: Connection refused", status: 255)
            }
            try await call.sleep(.seconds(3))
            let advice =
                node.isOn
                ? "" : "\nThe machine is off or rebooting; to start it: power on \(node.plan.name)"
            throw AppletFailure(
                "connect to host \(host) port 22: No route to host" + advice, status: 255)
        }
        try await call.sleep(Defaults.loginTime)
        guard node.machine.processes.all.count < Defaults.loginProcesses else {
            throw AppletFailure("Connection reset by peer", status: 255)
        }
        try call.attempt(host) { () throws(FileError) in try prepare(node) }
        return (node, route)
    }
}

/// `ssh`: runs a shell or a command on another machine.
struct SSHProgram: Applet {
    static let usage = "[root@]HOST [COMMAND]"

    let login: RemoteLogin

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, "tTqno:i:l:", stopsAtOperand: true)
        guard let target = options.operands.first else {
            throw AppletFailure("", status: 255, showsUsage: true)
        }
        let (node, route) = try await login.connect(
            to: options["l"].map { "\($0)@\(target)" } ?? target, call)
        let command = options.operands.dropFirst().drop { $0 == "--" }.joined(separator: " ")
        let machine = node.machine.with(programs: call.process.machine.programs)
        let remote = RemoteStreams(over: route)
        defer { remote.close() }
        let shell = machine.processes.start(
            ShellProgram(.bash), arguments: command.isEmpty ? ["-bash"] : ["bash", "-c", command],
            environment: MasterHost.environment, workingDirectory: "/root",
            streams: remote.carrying(call.process.streams), on: machine, parent: 1,
            isInBackground: call.process.work.isInBackground)
        defer { shell.signal(.hangUp) }
        let code = try await shell.wait()
        guard node.network.isUp else {
            return try await call.fail(
                "Connection to \(node.plan.name) closed by remote host.", status: 255)
        }
        let isInteractive = command.isEmpty && call.process.streams.terminal != nil
        if isInteractive, !route.path.isOpen {
            return try await call.fail("client_loop: send disconnect: Broken pipe", status: 255)
        }
        try await remote.flush()
        return isInteractive
            ? try await call.fail("Connection to \(node.plan.name) closed.", status: code) : code
    }
}
