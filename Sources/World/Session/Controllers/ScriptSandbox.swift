import Encoding
import Machine
import PodNetwork
import Races
import Simulation

/// Runs a learner's shell script once, on an empty machine in a simulation of its own.
///
/// The script therefore takes none of the cluster's time, cannot reach the cluster, and remembers nothing:
/// the same input always gives the same answer.
struct ScriptSandbox: Sendable {
    private static let programNames = """
        sh bash jq awk cat cut echo expr false grep head paste printf seq sed sleep sort tail tee test tr true uniq wc
        """.split(separator: " ").map(String.init)

    private var programs = ProgramCatalog()

    /// Takes the shells, jq and the usual text tools from `catalog`.
    init(programsFrom catalog: ProgramCatalog) {
        for name in Self.programNames { programs[name] = catalog[name] }
    }

    /// Runs `script` with bash, under the file name `name`.
    func run(_ script: [UInt8], named name: String, input: [UInt8]) -> ProgramAnswer {
        Simulation.apartFromCaller { simulate(script, named: name, input: input) }
    }

    private func simulate(_ script: [UInt8], named name: String, input: [UInt8]) -> ProgramAnswer {
        let simulation = Simulation(seed: 1)
        defer { simulation.shutDown() }
        guard let bash = programs["bash"],
            let machine = try? machine(in: simulation, with: script, named: name)
        else { return ProgramAnswer(.missing) }
        let output = LimitedSink(simulation)
        let errors = LimitedSink(simulation)
        let process = machine.processes.start(
            bash, arguments: ["bash", "./" + name], environment: ["PATH": "/bin", "HOME": "/root"],
            workingDirectory: "/root",
            streams: Process.Streams(
                input: FixedSource(simulation, input), output: output, error: errors),
            on: machine)
        var hasPrintedTooMuch: Bool { output.isOverLimit || errors.isOverLimit }
        simulation.advance(to: simulation.now.advanced(by: .seconds(ProgramAnswer.timeLimit))) {
            process.exitCode != nil || hasPrintedTooMuch
        }
        if hasPrintedTooMuch { return ProgramAnswer(.printedTooMuch, errors: errors.bytes) }
        guard let exitCode = process.exitCode else {
            return ProgramAnswer(.tookTooLong, errors: errors.bytes)
        }
        return ProgramAnswer(output: output.bytes, errors: errors.bytes, exitCode: exitCode)
    }

    private func machine(in simulation: Simulation, with script: [UInt8], named name: String)
        throws(FileError) -> SimulatedMachine
    {
        let files = FileSystem(simulation)
        for folder in ["/bin", "/dev", "/root", "/tmp"] { try files.makeDirectory(folder) }
        try files.addNull("/dev/null")
        for name in programs.names {
            try files.write("/bin/" + name, Array("#!program \(name)\n".utf8), mode: 0o755)
        }
        try files.write("/root/" + name, Array(TextFile.lossyText(script).utf8))
        return SimulatedMachine(
            simulation: simulation, files: files,
            network: SimulatedNetwork(simulation).makeHost("controller", addresses: []),
            hostname: "controller", programs: programs)
    }
}

extension Simulation {
    /// Runs `body`, which drives a simulation of its own, without the task-local values of the caller's cluster.
    static func apartFromCaller<Result>(_ body: () -> Result) -> Result {
        TypedWork.$current.withValue(nil) {
            Cause.$current.withValue(nil) { Peek.$current.withValue(nil, operation: body) }
        }
    }
}

/// Collects one output stream of a script, and fails once the script has printed too much.
private final class LimitedSink: ByteSink, Sendable {
    private let collected: Confined<[UInt8]>

    init(_ simulation: Simulation) { collected = Confined(simulation, []) }

    var bytes: [UInt8] { collected.value }

    var isOverLimit: Bool { collected.value.count > ProgramAnswer.outputLimit }

    func write(_ bytes: [UInt8]) async throws(WriteError) {
        guard !isOverLimit else { throw .broken }
        collected.value += bytes
    }
}
