import API
import Cluster
import ContainerRuntime
import Machine

/// Reads the input of a puzzle's rules from a cluster. This takes no simulated time.
///
/// Only what the rules mention is read. For `.pods | length`, the input is `{"pods": [...]}`.
struct RuleInput: Sendable {
    private let cluster: Cluster
    /// The words that follow a dot in the rules' jq expressions, such as `pods` in `.pods`.
    private let words: [String]
    private let directories: [Puzzle.Directory]

    init(for puzzle: Puzzle, on cluster: Cluster) {
        self.cluster = cluster
        words = puzzle.wordsInRules.sorted()
        directories = puzzle.directories
    }

    /// Returns the lists of objects, running containers and directory entries, each under its name.
    func read() -> Object {
        var input = Object()
        for resource in words.compactMap({ word in
            cluster.catalog.resources.first { $0.name == word }
        }) {
            let namespace = resource.isNamespaced ? Defaults.namespace : ""
            input[resource.name] = .array(cluster.cachedObjects(resource, namespace: namespace))
        }
        if words.contains("containers") {
            input["containers"] = .array(cluster.machines.flatMap(containers))
        }
        for directory in directories {
            let names = try? cluster.node(directory.host)?.files.list(directory.path)
            input[directory.name] = Value(texts: (names ?? []).sorted())
        }
        return input
    }

    /// The containers that run on `machine`, including those whose pod was deleted.
    private func containers(on machine: ClusterNode) -> [Value] {
        guard machine.isOn else { return [] }
        return machine.runtime.containers(ofPod: nil).compactMap { container in
            guard container.state == .running, let pod = machine.runtime.pod(of: container),
                pod.namespace == Defaults.namespace
            else { return nil }
            return [
                "node": .string(machine.plan.name), "pod": .string(pod.name),
                "uid": .string(pod.uid), "name": .string(container.name),
            ]
        }
    }
}

extension Puzzle {
    /// The words that follow a dot in the rules, such as `pods` or `previous`.
    var wordsInRules: Set<String> {
        let expressions = rules.compactMap(\.condition).flatMap { $0.facts + [$0.holds] }
        let words = expressions.flatMap { $0.source.split(separator: ".") }
        return Set(words.map { String($0.prefix { $0.isLowercase }) })
    }
}
