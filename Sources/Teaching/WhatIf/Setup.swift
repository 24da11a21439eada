package import Phrases
package import Userland

/// The options of one run of `kubarium what-if`.
package struct Setup: Sendable {
    package static let nodeCounts = 2...50

    /// The files and folders with the user's manifests. `-` stands for standard input.
    package var paths: [String] = []
    /// Values files for the charts among `paths`.
    package var valuesFiles: [String] = []
    /// The `--set` values for Helm charts, as `KEY=VALUE`.
    package var settings: [String] = []
    package var events = TrialEvent.allCases
    /// The names of the Services to test. If empty, all Services are tested.
    package var services: [String] = []
    /// The namespace for objects whose manifest has none.
    package var namespace = "default"
    package var habits = StandInHabits()
    /// The number of nodes given with `--nodes`, including the control-plane node.
    package var chosenNodeCount: Int?
    var defaultNodeCount = 4
    package var seed: UInt64 = 3
    package var language = Language.english

    package init() {}

    var nodeCount: Int { chosenNodeCount ?? defaultNodeCount }

    /// The names of the worker nodes, in the order in which they are drained.
    var workers: [String] { (1..<nodeCount).map { "node\($0)" } }
}

/// Something that happens to a running application.
package enum TrialEvent: String, Sendable, CaseIterable, Codable {
    /// Every workload replaces its pods.
    case rollout
    /// Every workload rolls out a broken image, whose pods never open their port.
    case badRelease = "bad-release"
    /// One pod of each Service is deleted.
    case podLoss = "pod-loss"
    /// Each worker is drained in turn.
    case drain
    /// A worker loses its power.
    case nodeLoss = "node-loss"

    /// Whether the event changes the pod template, so that its outcome depends on the workload's update strategy.
    var isRelease: Bool { self == .rollout || self == .badRelease }
}

/// An error in the user's input to `what-if`. The message says how to correct it.
package struct InputError: Error {
    package let message: String

    init(_ message: String) { self.message = message }
}
