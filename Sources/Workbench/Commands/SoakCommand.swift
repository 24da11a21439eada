package import ArgumentParser

/// Searches for seeds with which Raft violates an invariant, a request breaks the API server, or
/// manifests break a cluster.
package struct SoakCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "soak",
        abstract:
            "Run Raft under random faults, or send malformed requests to a cluster.",
        discussion: "Each seed is one run. A failure is printed with its seed; "
            + "--seed replays it and prints every event. With --requests each seed is a "
            + "thousand malformed requests to a booted cluster instead, with --manifests some minutes "
            + "with workloads that nobody would write.",
        shouldDisplay: false)

    @Option(help: "How many seeds to run.")
    package var seeds: UInt64 = 1000

    @Option(help: "The first seed.")
    package var from: UInt64 = 1

    @Option(help: "Replay this seed and print every event.")
    package var seed: UInt64?

    @Flag(help: "Send malformed requests to the API server instead.")
    package var requests = false

    @Flag(help: "Give odd manifests to clusters instead.")
    package var manifests = false

    package init() {}

    package func run() throws { try ServerProgram.require().soak(self) }
}
