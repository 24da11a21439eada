package import Encoding
import Phrases
package import PodNetwork

/// The claim that the network policies allow, or block, each connection from some sources to some targets.
///
/// ```
/// pod/api can reach deployment/db in shop on 80, 53/UDP
/// new pod, new pod in new namespace, foreign copy of pod/api cannot reach pod/db on 80
/// ```
package struct Connections: Sendable, Hashable, CustomStringConvertible {
    /// One end of a connection. A `workload` must exist in the cluster, but the other kinds of peer need not.
    package enum Peer: Sendable, Hashable, CustomStringConvertible {
        case workload(Workload)
        /// A pod with the labels of a workload's pods, in a new namespace.
        case foreignCopy(of: Workload)
        case newPod(labels: [String: String], in: Home)
        /// A host that is not a pod.
        case address(IPv4Address)
    }

    /// A pod, or the pods of a controller.
    package struct Workload: Sendable, Hashable, CustomStringConvertible {
        package static let kinds = ["pod", "deployment", "statefulset", "daemonset", "job"]

        /// One of `kinds`.
        package let kind: String
        package let name: String
        package let namespace: String

        package init(kind: String, name: String, namespace: String) {
            self.kind = kind
            self.name = name
            self.namespace = namespace
        }

        package var description: String {
            "\(kind)/\(name)" + (namespace == "default" ? "" : " in " + namespace)
        }
    }

    /// The namespace of a new pod.
    package enum Home: Sendable, Hashable {
        case namespace(String)
        case newNamespace(labels: [String: String])
    }

    /// A port of the target.
    package struct Port: Sendable, Hashable, CustomStringConvertible {
        package let number: Int
        package let transport: PacketRules.Transport

        /// Returns nil if `number` is not a valid port, or the protocol is not supported.
        package init?(_ number: Int, protocolName: String = "TCP") {
            guard (1...65_535).contains(number),
                let transport = PacketRules.Transport(rawValue: protocolName)
            else { return nil }
            self.number = number
            self.transport = transport
        }

        package var description: String {
            transport == .tcp ? String(number) : "\(number)/\(transport.rawValue)"
        }
    }

    package var sources: [Peer]
    package var targets: [Peer]
    package let ports: [Port]
    package let areAllowed: Bool

    package init(from sources: [Peer], to targets: [Peer], on ports: [Port], areAllowed: Bool) {
        self.sources = sources
        self.targets = targets
        self.ports = ports
        self.areAllowed = areAllowed
    }

    /// All pairs of a source and a target, except a workload paired with itself.
    package var pairs: [(source: Peer, target: Peer)] {
        sources.flatMap { source in targets.map { (source: source, target: $0) } }.filter {
            if case .workload = $0.source { $0.source != $0.target } else { true }
        }
    }

    package var description: String {
        let verb = areAllowed ? "can reach" : "cannot reach"
        return "\(Self.list(sources)) \(verb) \(Self.list(targets)) on \(Self.list(ports))"
    }

    /// The claim as a sentence for the learner.
    var sentence: Phrase {
        func names(_ peers: [Peer], in language: Language) -> String {
            peers.map { $0.name.text(in: language) }
                .joined(separator: language == .chinese ? "、" : ", ")
        }
        let english = areAllowed ? "can reach" : "cannot reach"
        let chinese = areAllowed ? "可以访问" : "无法访问"
        return Phrase(
            "\(names(sources, in: .english)) \(english) \(names(targets, in: .english)) on port \(Self.list(ports))",
            "\(names(sources, in: .chinese)) \(chinese) \(names(targets, in: .chinese)) 的端口 \(Self.list(ports))"
        )
    }

    private static func list(_ items: [some CustomStringConvertible]) -> String {
        items.map(\.description).joined(separator: ", ")
    }
}

extension Connections.Peer {
    package var description: String {
        switch self {
        case .workload(let workload): workload.description
        case .foreignCopy(let workload): "foreign copy of \(workload)"
        case .address(let address): address.description
        case .newPod(let labels, .namespace(let name)):
            "new pod" + Self.suffix(of: labels) + (name == "default" ? "" : " in " + name)
        case .newPod(let labels, .newNamespace(let namespaceLabels)):
            "new pod\(Self.suffix(of: labels)) in new namespace\(Self.suffix(of: namespaceLabels))"
        }
    }

    /// Formats `labels` as a selector, such as `app=db,tier=back`.
    package static func text(of labels: [String: String]) -> String {
        labels.map { "\($0.key)=\($0.value)" }.sorted().joined(separator: ",")
    }

    private static func suffix(of labels: [String: String]) -> String {
        labels.isEmpty ? "" : " with " + text(of: labels)
    }

    fileprivate var name: Phrase {
        switch self {
        case .workload, .address: return Phrase(description)
        case .foreignCopy(let workload):
            return Phrase(
                "a pod with the labels of \(workload.name) in another namespace",
                "其他命名空间中与 \(workload.name) 标签相同的 Pod")
        case .newPod(let labels, let home):
            let english = labels.isEmpty ? " without labels" : Self.suffix(of: labels)
            let chinese = labels.isEmpty ? "没有标签的 Pod" : "带有 \(Self.text(of: labels)) 的 Pod"
            switch home {
            case .namespace(let name):
                return Phrase("a pod\(english) in \(name)", "\(name) 中\(chinese)")
            case .newNamespace(let own):
                let place = own.isEmpty ? "其他命名空间" : "带有 \(Self.text(of: own)) 的命名空间"
                return Phrase(
                    "a pod\(english) in another namespace\(Self.suffix(of: own))",
                    "\(place)中\(chinese)")
            }
        }
    }
}
