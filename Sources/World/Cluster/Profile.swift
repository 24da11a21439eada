import API
import AddOnSupport
import Encoding
import Kubeadm
import Machine
import Simulation

/// A cluster as data: its machines, its add-ons, and the objects that it starts with.
///
/// ```yaml
/// kind: Profile
/// machines: [boss, worker-a, worker-b]     # the first is the control plane
/// cpus: 2                                  # of each machine
/// memory: 4Gi
/// etcdMembers: 3
/// controlPlanes: 3                         # the first machines
/// loadBalancer: lb                         # one more machine, in front of them
/// spare: extra                             # the machine that has not joined
/// bare: true                               # no cluster, and none of its software
/// kubernetesVersion: v1.35.4
/// addOns: [metrics-server]
/// age: 19h                                 # how long the objects have been there
/// defaultStorageClass: local-path          # of an add-on
/// system: ubuntu                           # /etc/os-release, /run and /var/log/syslog
/// taintsControlPlane: false                # pods may run there
/// minikube: true                           # the machines have the program `minikube`
/// firstCommand: kubectl get nodes          # what the greeting suggests
/// ---
/// apiVersion: v1                           # any number of objects
/// kind: ConfigMap
/// ```
package struct Profile: Hashable, Sendable {
    /// The file's text. A recording keeps it, so that a replay needs no file.
    ///
    /// The `firstCommand` line is removed, so that a change of the greeting does not invalidate saved work.
    package let text: String
    private var ownFirstCommand: String?
    private var machines = Topology.document.nodes.map(\.name)
    private var etcdMembers = 1
    private var controlPlanes = 1
    private var loadBalancer: String?
    private var spare: String?
    private var isBare = false
    private var version: KubernetesVersion?
    private var cpus: Int?
    /// The memory of each machine, in bytes.
    private var memory: Int?
    private var network: ProfileNetwork?
    private(set) var taintsControlPlane = true
    private(set) var isUbuntu = false
    package private(set) var hasMinikube = false
    private(set) var defaultStorageClass: String?
    private(set) var addOns: [String] = []
    private(set) var age = Duration.zero
    /// The initial objects. Each object of a namespaced kind has its namespace set.
    private(set) var objects: [Value] = []

    /// The upper limit for `age`. The cluster has to run for the whole `age` before the first prompt.
    private static let greatestAge = Duration.hours(48)
    /// The maximum size of a profile, in bytes.
    private static let greatestSize = 1 << 20

    /// - Throws: If the profile is invalid. The message names the mistake.
    package init(parsing text: String) throws(ClusterError) {
        guard text.utf8.count <= Self.greatestSize else {
            throw ClusterError("a profile may have 1 MiB")
        }
        let greeting = text.firstMatch(of: /(?m)^firstCommand:[^\r\n]*\R?/)
        self.text =
            greeting.map { String(text[..<$0.range.lowerBound] + text[$0.range.upperBound...]) }
            ?? text
        let documents: [Value]
        do { documents = try Manifest.documents(text) } catch { throw ClusterError("\(error)") }
        guard let head = documents.first, head.text("kind") == "Profile", let fields = head.object
        else {
            throw ClusterError("the first document must have `kind: Profile`")
        }
        for (name, value) in fields where name != "kind" { try take(name, value) }
        if let ownFirstCommand, greeting?.output.contains(ownFirstCommand) == false {
            throw ClusterError("firstCommand is a command on one line, without escapes")
        }
        if let refusal = Topology.refusal(nodeCount: machines.count, etcdMembers: etcdMembers) {
            throw ClusterError(refusal)
        }
        if let problem = conflict(in: head, hasObjects: documents.count > 1) {
            throw ClusterError(problem)
        }
        if let problem = network?.problem(in: topology) {
            throw ClusterError("network: " + problem)
        }
        let names = topology.machines.map(\.name) + topology.etcdHosts.map(\.name)
        guard Set(names).count == names.count else {
            throw ClusterError(
                "machines: two machines have the same name; one more is called \(topology.spareMachine?.name ?? loadBalancer ?? "")"
            )
        }
        for object in documents.dropFirst() { objects.append(try Self.placed(object)) }
    }

    /// The profile of a cluster with the usual machines, and without objects.
    package init(nodeCount: Int, etcdMembers: Int, addOns: [String]) throws(ClusterError) {
        guard nodeCount > 0 else { throw ClusterError("nodes is a number from 1 to 1000") }
        if let refusal = Topology.refusal(nodeCount: nodeCount, etcdMembers: etcdMembers) {
            throw ClusterError(refusal)
        }
        let machines = Topology(nodeCount: nodeCount).nodes.map(\.name)
        let names = try addOns.map { name throws(ClusterError) in try AddOns.named(name).name }
        try self.init(
            parsing: """
                kind: Profile
                machines: [\(machines.joined(separator: ", "))]
                etcdMembers: \(etcdMembers)
                addOns: [\(names.joined(separator: ", "))]

                """)
    }

    private mutating func take(_ name: String, _ value: Value) throws(ClusterError) {
        let words = value.array?.compactMap(\.string)
        switch name {
        case "machines":
            guard let words, !words.isEmpty, words.count == value.array?.count,
                words.allSatisfy(Self.isHostName)
            else {
                throw ClusterError(
                    "machines is a list of host names: up to 40 small letters, digits and dashes")
            }
            machines = words
        case "etcdMembers":
            guard let count = value.int else { throw ClusterError("etcdMembers is a number") }
            etcdMembers = count
        case "controlPlanes":
            guard let count = value.int, (1...7).contains(count) else {
                throw ClusterError("controlPlanes is a number from 1 to 7")
            }
            controlPlanes = count
        case "loadBalancer", "spare":
            guard let host = value.string, Self.isHostName(host) else {
                throw ClusterError("\(name) is a host name")
            }
            if name == "spare" { spare = host } else { loadBalancer = host }
        case "bare":
            guard let isSo = value.bool else { throw ClusterError("\(name) is true or false") }
            isBare = isSo
        case "kubernetesVersion":
            var any = Topology.document
            any.hasRepositories = true
            version = try any.version(GoText.plain(value))
        case "cpus":
            guard let count = value.int, (1...64).contains(count) else {
                throw ClusterError("cpus is a number from 1 to 64")
            }
            cpus = count
        case "memory":
            guard let bytes = value.string.flatMap({ Quantity($0)?.value }),
                (1 << 30...256 << 30).contains(bytes)
            else { throw ClusterError("memory is an amount from 1Gi to 256Gi, such as 1536Mi") }
            memory = (bytes >> 20) << 20
        case "addOns":
            guard let words, words.count == value.array?.count else {
                throw ClusterError("addOns is a list of names")
            }
            for word in words { addOns.append(try AddOns.named(word).name) }
        case "age":
            guard let length = value.string.flatMap(GoDuration.parse),
                (.zero...Self.greatestAge).contains(length)
            else {
                throw ClusterError("age is a length of time up to 48h, such as 90m")
            }
            age = length
        case "system":
            guard value == "ubuntu" else { throw ClusterError("system is ubuntu, or is left out") }
            isUbuntu = true
        case "firstCommand":
            guard let text = value.string else { throw ClusterError("\(name) is a command") }
            ownFirstCommand = text
        case "network": network = try ProfileNetwork(value)
        case "taintsControlPlane":
            guard let isSo = value.bool else { throw ClusterError("\(name) is true or false") }
            taintsControlPlane = isSo
        case "minikube":
            guard let isSo = value.bool else { throw ClusterError("\(name) is true or false") }
            hasMinikube = isSo
        case "defaultStorageClass":
            guard let text = value.string else { throw ClusterError("\(name) is a name") }
            defaultStorageClass = text
        default:
            throw ClusterError(
                "unknown field \(name); there are: machines, cpus, memory, etcdMembers, controlPlanes, loadBalancer, spare, bare, kubernetesVersion, addOns, age, network, system, taintsControlPlane, defaultStorageClass, minikube, firstCommand"
            )
        }
    }

    /// An error message if fields of `head` contradict each other; otherwise nil.
    private func conflict(in head: Value, hasObjects: Bool) -> String? {
        if controlPlanes > machines.count { return "controlPlanes is more than there are machines" }
        if controlPlanes > 1, loadBalancer == nil { return "controlPlanes needs a loadBalancer" }
        if isBare, hasObjects { return "bare machines have no cluster for objects" }
        let exclusions = [
            ("loadBalancer", loadBalancer != nil, ["etcdMembers", "network"]),
            ("spare", spare != nil, ["network"]),
            (
                "bare", isBare,
                [
                    "etcdMembers", "controlPlanes", "spare", "kubernetesVersion", "addOns", "age",
                    "defaultStorageClass", "taintsControlPlane", "minikube",
                ]
            ),
        ]
        for (name, isSet, others) in exclusions where isSet {
            if let other = others.first(where: { head[$0] != nil }) {
                return "\(name) excludes \(other)"
            }
        }
        return nil
    }

    static func isHostName(_ word: String) -> Bool {
        word.wholeMatch(of: /[a-z]([-a-z0-9]{0,38}[a-z0-9])?/) != nil && word != "localhost"
    }

    private static func placed(_ object: Value) throws(ClusterError) -> Value {
        let kind = GroupVersionKind(
            apiVersion: object.text("apiVersion"), kind: object.text("kind"))
        guard let resource = ResourceCatalog.shared.resource(of: kind) else {
            throw ClusterError(
                "\(object.text("apiVersion")) \(kind.kind) is no kind of Kubernetes itself; a profile takes only those"
            )
        }
        guard object["metadata"]["name"].string?.isEmpty == false else {
            throw ClusterError("a \(kind.kind) has no metadata.name")
        }
        var object = object
        if resource.isNamespaced, object["metadata"]["namespace"] == nil {
            object["metadata"]["namespace"] = "default"
        }
        return object
    }

    /// A command that works at the first prompt.
    package var firstCommand: String { ownFirstCommand ?? (isBare ? "power" : "kubectl get nodes") }

    /// Two profiles are equal if their texts are equal.
    package static func == (first: Profile, second: Profile) -> Bool { first.text == second.text }

    package func hash(into hasher: inout Hasher) { hasher.combine(text) }

    /// The cluster that this profile describes.
    package var topology: Topology {
        var topology = Topology(nodeCount: machines.count, etcdMembers: etcdMembers)
        for (index, name) in machines.enumerated() { topology.nodes[index].name = name }
        network?.apply(to: &topology)
        for index in topology.nodes.indices.prefix(controlPlanes) {
            topology.nodes[index].isControlPlane = true
        }
        topology.isBare = isBare
        topology.hasRepositories = isBare || version != nil
        topology.kubernetesVersion = (version ?? .usual).description
        if let spare {
            topology.spare = topology.spareMachine
            topology.spare?.name = spare
        }
        topology.balancer = loadBalancer.map {
            Topology.Node(
                name: $0, address: IPv4Address(192, 168, 2, 200), isControlPlane: false,
                podBlock: IPv4Block(IPv4Address(10, 244, 255, 0), prefixLength: 26), podOffset: 1)
        }
        topology.hardware.cpus = cpus ?? topology.hardware.cpus
        topology.hardware.memoryBytes = memory ?? topology.hardware.memoryBytes
        topology.profile = self
        return topology
    }
}
