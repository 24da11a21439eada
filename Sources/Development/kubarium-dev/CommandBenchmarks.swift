import Benchmarks
import Foundation

/// Benchmarks of whole commands. Each runs as a process of its own, because these commands fork.
struct CommandBenchmarks {
    /// A command has exited with a non-zero code.
    private struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    /// The path of the released program, which `make bench` builds in the same folder as `kubarium-dev`.
    private let program = Bundle.main.bundleURL.appendingPathComponent("kubarium-server")

    var all: [Benchmark] {
        let verify = Benchmark("verify --all", aim: "5 s", runs: 5, note: "with lab 2") {
            try run(["verify", "--all"])
        }
        let loop = Benchmark("a loop of 10,000 rounds in a lab", runs: 5, note: "with the start") {
            try run(
                ["run", "0", "--no-state"], input: "for i in $(seq 10000); do echo $i; n=$i; done\n"
            )
        }
        let hunts = Benchmark("hunts: lab 49's solution in jq", runs: 3, note: "nine verdicts") {
            try run(["verify", "49"])
        }
        return jumps + sessions + [loop, verify, search, hunts] + judging + whatIf
    }

    /// Measures the time per event order in a race search, which plays each order in a forked process.
    private var search: Benchmark {
        Benchmark("search: one order of a race", aim: "5 ms") {
            let all = try Benchmark("", runs: 3, note: "") {
                try run(["lint", "--puzzles", Self.puzzle])
            }.measure().median
            let rate = Int(Duration.seconds(Self.orders) / all)
            return Measurement(
                median: all / Self.orders, note: "\(rate) orders per second, on one core")
        }
    }

    /// The puzzle's path, relative to the repository's folder, in which `make bench` runs.
    private static let puzzle = "Scripts/compare/race.yaml"
    /// The number of event orders that `puzzle` allows.
    private static let orders = 500

    private var sessions: [Benchmark] {
        [growth(of: "at the prompt", ["prompt"]), growth(of: "in a lab", ["run", "3"])]
    }

    /// Compares the time of 1,000 commands with that of 100, excluding start-up. Each session has a
    /// new state folder.
    private func growth(of place: String, _ command: [String]) -> Benchmark {
        @Sendable func time(commands count: Int) throws -> Duration {
            let lines = (0..<count).map {
                $0.isMultiple(of: 2) ? "kubectl create configmap c\($0)\n" : "kubectl get nodes\n"
            }
            return try Benchmark("", runs: 3, note: "") {
                _ = try withFolder { try run(command, input: lines.joined(), state: $0) }
            }.measure().median
        }
        return Benchmark("session: 1,000 commands \(place)", aim: "10 times") {
            let start = try time(commands: 0)
            let short = try time(commands: 100) - start
            let long = try time(commands: 1000) - start
            return Measurement(
                median: long, note: "\((long / short * 10).rounded() / 10) times as long as 100")
        }
    }

    /// Runs `body` with a new folder, and removes the folder afterwards.
    func withFolder<Result>(_ body: (URL) throws -> Result) throws -> Result {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(
            "kubarium-bench-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        return try body(folder)
    }

    /// Runs `program` and returns its output; `state` is its state folder.
    ///
    /// - Throws: If the program exits with a non-zero code.
    @discardableResult
    func run(_ arguments: [String], input: String = "", state: URL? = nil) throws -> Data {
        let process = Process()
        let typed = Pipe()
        let screen = Pipe()
        process.executableURL = program
        process.arguments = arguments
        process.standardInput = typed
        process.standardOutput = screen
        if let state {
            var environment = ProcessInfo.processInfo.environment
            environment["KUBARIUM_STATE"] = state.path
            process.environment = environment
        }
        process.standardError = FileHandle.nullDevice
        try process.run()
        try typed.fileHandleForWriting.write(contentsOf: Data(input.utf8))
        try typed.fileHandleForWriting.close()
        let output = screen.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        guard process.terminationStatus == 0 else {
            throw Failure(
                description: "kubarium \(arguments[0]) ended with code \(process.terminationStatus)"
            )
        }
        return output
    }
}
