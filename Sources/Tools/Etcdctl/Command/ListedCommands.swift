/// A command that appears in the help, but is refused when it is called.
struct ListedCommand: Sendable {
    var path: String
    var summary: String
}

/// The commands of upstream etcdctl that are not implemented here.
///
/// etcdctl's commands for measuring memory and for downgrades are refused by name.
let listedCommands: [ListedCommand] = [
    ListedCommand(
        path: "check datascale",
        summary:
            "Check the memory usage of holding data for different workloads on a given server "
            + "endpoint."),
    ListedCommand(
        path: "downgrade cancel", summary: "Cancel the ongoing downgrade action to cluster"),
    ListedCommand(path: "downgrade enable", summary: "Start a downgrade action to cluster"),
    ListedCommand(
        path: "downgrade validate",
        summary: "Validate downgrade capability before starting downgrade"),
    ListedCommand(path: "help", summary: "Help about any command"),
]

/// What a group of commands is about.
let groupSummaries: [String: String] = [
    "alarm": "Alarm related commands",
    "auth": "Enable or disable authentication",
    "check": "commands for checking properties of the etcd cluster",
    "downgrade": "Downgrade related commands",
    "endpoint": "Endpoint related commands",
    "lease": "Lease related commands",
    "member": "Membership related commands",
    "role": "Role related commands",
    "snapshot": "Manages etcd node snapshots",
    "user": "User related commands",
]

extension EtcdctlCommand {
    /// The commands that do something, as typed: `lease grant`.
    package static let commandPaths: [String] = commandTree.filter { $0.verb != nil }.map(\.path)

    /// The command and its arguments without the flags; nil if etcdctl would not run the line.
    package static func operands(of words: [String]) -> [String]? {
        guard case .command(let command, let rest)? = try? CommandLineTarget(words),
            let parsed = try? ParsedFlags(rest, flags: globalFlags + command.flags)
        else { return nil }
        return command.path.split(separator: " ").map(String.init) + parsed.arguments
    }
}
