import Machine
import Simulation

/// All programs of the images that courses deploy.
enum TutorialPrograms {
    static let all: [(String, any Program)] =
        KubiaProgram.editions.map { ($0.name, KubiaProgram(edition: $0)) } + GreetingServer.all
        + [
            ("http-echo", EchoServer()), ("redis-server", RedisServer()),
            ("redis-cli", RedisClient()), ("perl", PerlProgram()), ("stress", StressProgram()),
            ("fortune", SmallProgram(fortune)), ("hello", SmallProgram(hello)),
        ]

    private static func fortune(_ call: Call) async throws -> Int32 {
        let random = call.simulation.random("fortune \(call.process.machine.hostname)")
        try await call.print(sayings[random.int(in: 0..<sayings.count)])
        return 0
    }

    private static let sayings = [
        "A pod that never dies was never really tested.",
        "Who labels well selects well.",
        "What you wish for is a spec; what you get is a status.",
        "The cluster forgives; the finalizer does not.",
        "Count your replicas after the rollout.",
        "A short name saves time, a long one saves questions.",
        "He who edits by hand applies twice.",
    ]

    /// `hello-world`: prints a greeting and exits.
    private static func hello(_ call: Call) async throws -> Int32 {
        try await call.print(
            "\nHello from Docker!\nThis container has run, so your cluster works.\n")
        return 0
    }
}
