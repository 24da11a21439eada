import API
import Cluster
import Diagnosis
import Machine
import Session
import Simulation
import Userland

/// The event for which a silent command is waiting.
enum Wait: Equatable {
    /// A container of a deleted pod is still running after SIGTERM. The value is the grace period in seconds.
    case gracePeriod(Int)
    case deletion, rollout, condition, quorum, kubeadm
    case sleep(String, script: String?)
    /// The named program has sent something over the network, and is waiting for the answer.
    case answer(String)
    case unknown

    /// The part of the cluster's state that determines what a command is waiting for.
    struct Facts {
        var hasQuorum = true
        /// The deleted pods with a container that is still running after SIGTERM. `grace` is in seconds.
        var lingering: [(pod: String, grace: Int)] = []
    }

    /// Determines the wait from `commands`, the foreground programs' argument lists, with parents before children.
    ///
    /// Returns nil if one of the programs is meant to run until Ctrl-C, as `kubectl get -w` is.
    init?(commands: [[String]], _ facts: Facts) {
        let commands = commands.flatMap(Self.withRemoteCommand).filter { !$0.isEmpty }
        if commands.contains(where: Self.isEndless) { return nil }
        let script = commands.last { ["sh", "bash"].contains(Path.name($0[0])) }?.dropFirst().first
        let name = script.flatMap { $0.hasPrefix("-") ? nil : Path.name($0) }
        self =
            commands.reversed().lazy.compactMap { Self.wait(of: $0, script: name, facts) }.first
            ?? .unknown
    }

    /// Returns `words`, followed by the remote command if `words` run `kubectl exec` or `ssh`.
    private static func withRemoteCommand(_ words: [String]) -> [[String]] {
        let remote =
            switch words.first.map(Path.name) {
            case "kubectl": words.drop { $0 != "--" }.dropFirst()
            case "ssh": words.dropFirst(2)
            default: words.prefix(0)
            }
        return [words, remote.flatMap { $0.split(separator: " ").map(String.init) }]
    }

    private static func isEndless(_ words: [String]) -> Bool {
        let own = words.dropFirst().prefix { $0 != "--" }
        func has(_ letter: Character, _ long: String) -> Bool {
            own.contains { word in
                word.hasPrefix("--")
                    ? word.hasPrefix(long) : word.first == "-" && word.contains(letter)
            }
        }
        switch Path.name(words[0]) {
        case "kubectl", "crictl", "docker", "podman":
            if own.contains("logs") { return has("f", "--follow") }
            if own.contains("get") || own.contains("events") {
                return own.contains { $0 == "-w" || $0 == "-Aw" || $0.hasPrefix("--watch") }
                    || own.contains { $0.contains("watch=") }
            }
            return own.contains { ["proxy", "port-forward", "attach"].contains($0) }
        case "tail", "journalctl": return has("f", "--follow") || own.contains("-F")
        case "etcdctl":
            return own.contains { ["watch", "keep-alive", "lock", "elect"].contains($0) }
        case "curl": return own.contains { $0.contains("watch=") || $0.contains("follow=") }
        case "nc": return has("l", "--listen")
        case "sleep": return own.contains { $0.hasPrefix("inf") }
        case "watch", "top", "tcpdump": return true
        default: return false
        }
    }

    private static func wait(of words: [String], script: String?, _ facts: Facts) -> Wait? {
        let program = Path.name(words[0])
        switch program {
        case "sleep": return .sleep(words.dropFirst().joined(separator: " "), script: script)
        case "kubeadm": return .kubeadm
        case "curl", "wget", "nc", "telnet", "ping", "nslookup", "dig": return .answer(program)
        case "kubectl", "etcdctl", "helm":
            if !facts.hasQuorum { return .quorum }
            if words.contains("rollout") || program == "helm" && words.contains("--wait") {
                return .rollout
            }
            guard program == "kubectl" else { return .answer(program) }
            if words.contains("wait") { return .condition }
            if words.contains("exec") || words.contains("run") { return nil }
            guard words.contains(where: ["delete", "drain", "--force"].contains) else {
                return .answer(program)
            }
            let named = facts.lingering.first { words.map(Path.name).contains($0.pod) }
            return (named ?? facts.lingering.first).map { .gracePeriod($0.grace) } ?? .deletion
        default: return nil
        }
    }
}

extension Wait {
    /// Determines what the command at `terminal` is waiting for, without advancing the cluster's clock.
    init?(at terminal: SessionTerminal, in cluster: Cluster) {
        guard let shell = terminal.shell?.process else { return nil }
        let table = shell.machine.processes
        var family = [shell.id]
        var commands: [[String]] = []
        for entry in table.all where family.contains(entry.parent) {
            guard table[entry.id]?.process.work.isInBackground == false else { continue }
            family.append(entry.id)
            commands.append(entry.arguments)
        }
        self.init(commands: commands, Facts(ClusterReader(cluster)))
    }
}

extension Wait.Facts {
    fileprivate init(_ reader: ClusterReader) {
        hasQuorum = EtcdSides(reader.cluster)?.hasQuorum ?? true
        lingering = reader.items(.pod).compactMap { pod in
            // SIGTERM is sent only by a running kubelet, and only after the container's preStop hook.
            guard let grace = pod.metadata.value["deletionGracePeriodSeconds"].int,
                reader.cluster.node(pod.spec.text("nodeName"))?.isKubeletRunning == true,
                pod.containers.contains(where: {
                    $0["lifecycle"]["preStop"] == nil
                        && reader.process(of: $0.text("name"), in: pod) != nil
                })
            else { return nil }
            return (pod.name, grace)
        }
    }
}
