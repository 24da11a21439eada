import Scenes
import Labs
import API
import APIServer
import Client
import Cluster
import Etcdctl
package import Kubectl
import Machine
import Races
package import Session
import Userland

/// A session as the completer sees it.
///
/// It reads files directly from the shell's file system, and objects from the API server's watch cache. It makes no
/// request and takes no time, so completion leaves no trace in the session.
package struct SessionCompletion: CompletionContext {
    private let session: LearnerSession
    private let shell: ShellSession
    private let labs: [String]

    /// Returns nil unless a shell is reading the input. `labs` are the completions to offer after `lab`.
    package init?(_ session: LearnerSession, terminal: SessionTerminal, labs: [String] = []) {
        guard let shell = terminal.shell, terminal.prompt?.isEmpty == false else { return nil }
        self.session = session
        self.shell = shell
        self.labs = labs
    }

    package var commands: [String] {
        shell.commandNames + PromptWord.allCases.filter { !$0.isProgram }.map(\.rawValue)
    }
    package var variables: [String] { shell.variableNames }
    package var home: String { shell.value("HOME") ?? shell.process.machine.user.home }
    package var workingDirectory: String { shell.process.workingDirectory }

    package func entries(of folder: String) -> [CompletionEntry] {
        let files = shell.process.files
        let names = (try? files.list(folder)) ?? []
        return names.sorted().map { name in
            let status = try? files.stat("\(folder)/\(name)")
            return CompletionEntry(name, isFolder: status?.kind == .directory)
        }
    }

    package func alias(_ word: String) -> String? { shell.alias(word) }

    /// Returns the subcommands of Kubarium's own programs. A container does not have these programs.
    package func subcommands(of program: String) -> [String] {
        switch program {
        case "etcdctl": EtcdctlCommand.commandPaths
        case "clock": ["show", "pace instant", "pace real", "pace step", "advance"]
        case "step": moves
        case "race": raceWords
        case "check": ["hint"]
        case "partition": ["--one-way"] + session.cluster.hostNames
        case "crash", "restart": etcdMembers
        case "timeline": ["--svg"]
        case "traffic": ["reset", "stop"]
        case "draw": SceneName.Kind.allCases.map(\.rawValue)
        case "reset": ["lab"]
        case "drill":
            ["--list", "--level", "--seed", "--fault", "--build", "--task", "--lab", "--continue"]
        case "exam":
            ["new", "end", "report", "flag", "--mock", "--for", "--tasks", "--minutes", "--level"]
        case "progress": ["--for"]
        case "lab": labs
        case "ssh": session.cluster.machines.map(\.plan.name)
        case "systemctl":
            ["daemon-reload"]
                + ["status", "start", "stop", "restart", "enable", "disable", "is-active", "cat"]
                .flatMap { verb in ["kubelet", "containerd"].map { "\(verb) \($0)" } }
        case "helm":
            Self.paths(
                "create,dependency update,dependency list,get all,get values,get manifest,get notes,get hooks,history,install,lint,list,package,pull,repo add,repo list,repo update,repo remove,rollback,search repo,show chart,show values,status,template,test,uninstall,upgrade,version"
            )
        case "kubeadm":
            Self.paths(
                "certs certificate-key,certs check-expiration,certs renew,config images list,config images pull,config print init-defaults,config print join-defaults,config validate,init phase,join,reset,token create,token delete,token list,upgrade apply,upgrade node,upgrade plan,version"
            )
        default: []
        }
    }

    private static func paths(_ list: String) -> [String] {
        list.split(separator: ",").map(String.init)
    }

    /// The completions to offer after `step`.
    private var moves: [String] {
        let race = session.control.race
        let due = race.setup?.freesOthers == true ? [] : race.dueComponents.map(\.name)
        let moves = session.control.board?.moves ?? []
        return moves.map { String($0.description.dropFirst("step ".count)) } + due
            + ["--list", "--replay --safe"]
    }

    /// The completions to offer after `race`.
    private var raceWords: [String] {
        ["--end", "--hint", "--list"]
            + session.cluster.actors.components.flatMap { name in
                let safeguards = Safeguard.allCases.filter { $0.actors.contains(name) }
                let isUnique = session.cluster.actors.host(of: name)?.isUnique == true
                return [isUnique ? name : "\(name) \(name)-2 --elect"]
                    + safeguards.map { "\(name) --without \($0.rawValue)" }
            }
    }

    private var etcdMembers: [String] { session.cluster.etcdGroup?.names ?? [] }

    package var kubectl: any KubectlCompletionSource {
        ClusterNames(cluster: session.cluster, shell: shell)
    }
}

/// Supplies the names of the cluster's objects from the API server's cache.
private struct ClusterNames: KubectlCompletionSource {
    private let cluster: Cluster
    private let kubeconfig: KubeconfigNames

    init(cluster: Cluster, shell: ShellSession) {
        self.cluster = cluster
        let files = shell.process.files
        let folder = shell.process.workingDirectory
        kubeconfig = KubeconfigNames(variables: shell.environment) { path in
            try? files.read(path.hasPrefix("/") ? path : "\(folder)/\(path)")
        }
    }

    var namespace: String { kubeconfig.namespace }
    var resources: [APIResource] { ResourceCatalog.shared.resources }

    func configured(_ list: String) -> [String] { kubeconfig.names(of: list) }

    func names(of resource: APIResource, in namespace: String) -> [String] {
        let objects = cluster.apiServer?.registry.cachedList(
            resource.groupVersionResource, namespace: resource.isNamespaced ? namespace : "")
        return (objects ?? []).compactMap { $0["metadata"]["name"].string }
    }

    func containers(
        of resource: APIResource, named name: String, in namespace: String
    ) -> [String] {
        let object = cluster.apiServer?.registry.cached(
            resource.groupVersionResource, namespace: namespace, name: name)
        let spec = resource.name == "pods" ? object["spec"] : object["spec"]["template"]["spec"]
        let containers = (spec["initContainers"].array ?? []) + (spec["containers"].array ?? [])
        return containers.compactMap { $0["name"].string }
    }
}
