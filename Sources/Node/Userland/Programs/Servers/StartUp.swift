import API
import Encoding
package import Machine
import Simulation

/// The steps that an image's real server takes at startup, and the errors that the server prints if a step is denied.
///
/// The steps are stored in the image, so they also apply to images derived from it. `StartUpStep` lists them.
///
/// ```yaml
/// cache: {mkdir: /var/cache/nginx/client_temp, says: 'mkdir() "{path}" failed ({errno}: {error})'}
/// ```
package struct StartUp {
    /// The image's directory with one file of steps for each server program.
    package static let directory = "/usr/lib/start-up"

    /// The result of running the steps.
    enum Outcome: Equatable {
        case serves
        /// The process keeps running, but answers no request.
        case hangs
        case exits(Int32)
    }

    private struct Refusal: Error {
        let path: String
        let errno: Errno
        let denial: Denial
    }

    private enum Errno: Int {
        case eperm = 1
        case eacces = 13
        case erofs = 30

        var text: String {
            switch self {
            case .eperm: "Operation not permitted"
            case .eacces: FileError.permissionDenied.text
            case .erofs: FileError.readOnly.text
            }
        }
    }

    /// An image's entry point sets this variable for the server that it starts.
    private static let entryPointVariable = "STARTED_BY_ENTRYPOINT"

    private let process: Process
    private let settings: [String: String]
    private let steps: [StartUpStep]
    private var credentials: Credentials

    /// `settings` come from the server's configuration file, and take precedence over its flags and variables.
    init(of program: String, _ process: Process, settings: [String: String] = [:]) {
        self.process = process
        self.settings = settings
        credentials = process.machine.credentials
        let file = TypedWork.apart { try? process.files.read(Self.directory + "/" + program) }
        let hasEntryPoint = process.environment[Self.entryPointVariable] != nil
        steps = StartUpStep.all(in: file.flatMap { try? JSONParser.parse($0) } ?? [:])
            .filter { (hasEntryPoint || !$0.isOfEntryPoint) && $0.applies(to: process) }
    }

    /// Runs the steps until a required step is denied, and logs each denial. The `listen` step calls `listen()`.
    mutating func run(listen: () throws -> Void) async rethrows -> Outcome {
        for step in steps {
            if step.action == .listen { try listen() }
            for word in step.operands {
                do { try take(step, on: value(of: word)) } catch {
                    try? await process.error.write(message(of: step, error))
                    if step.isOptional { continue }
                    if step.outcome != .serves { process.machine.denial.value = error.denial }
                    return step.outcome
                }
            }
        }
        return .serves
    }

    private func value(of word: String) -> String {
        StartUpStep.expand(word) {
            settings[$0] ?? process.flag($0).last ?? process.environment[$0]
        }
    }

    // MARK: - The steps

    private mutating func take(_ step: StartUpStep, on operand: String) throws(Refusal) {
        let files = process.files
        let path = process.resolve(operand)
        switch step.action {
        case .listen: break
        case .mkdir: try makeDirectory(path)
        case .write: try checkWrite(path)
        case .pid:
            try checkWrite(path)
            try? files.write(path, "\(process.id)\n".bytes)
            own(path)
        case .chmod:
            guard let status = try? files.stat(path), !credentials.mayChangeMode(of: status)
            else { return }
            throw Refusal(
                path: operand, errno: .eperm,
                denial: .ownership(directory: path, user: credentials.user.id))
        case .chown:
            guard let owner = otherUser(step.owner), (try? files.stat(path))?.user != owner.id
            else { return }
            if (try? files.isReadOnly(path)) == true { throw readOnly(operand, in: path) }
            try require(step, path: operand)
            try? files.setOwner(path, user: owner.id, group: files.stat(path).group)
        case .setgid:
            if otherUser(operand) != nil { try require(step) }
        case .setuid:
            guard let user = otherUser(operand) else { return }
            try require(step)
            credentials = Credentials(user, process.machine.privileges)
            if step.isOfEntryPoint { process.changeUser(to: user) }
        case .exec:
            let bounding = CapabilitySet(boundedBy: process.machine.privileges)
            if !bounding.contains(CapabilitySet(named: [operand])) {
                throw Refusal(path: "", errno: .eperm, denial: .capabilities([operand]))
            }
        }
    }

    /// Looks up the user `name` if the process runs as root and `name` is another user. Otherwise returns nil.
    private func otherUser(_ name: String) -> SimulatedMachine.User? {
        guard credentials.user.id == 0 else { return nil }
        let name = value(of: name)
        guard let id = TypedWork.apart({ process.userID(name) }), id != 0 else { return nil }
        return SimulatedMachine.User(name: name, id: id, groupID: id, groupName: name, home: "/")
    }

    private func require(_ step: StartUpStep, path: String = "") throws(Refusal) {
        func isMissing(_ name: String) -> Bool {
            !credentials.capabilities.contains(CapabilitySet(named: [name]))
        }
        guard let needed = step.capability, isMissing(needed) else { return }
        var missing = [needed]
        for name in steps.drop(while: { $0 != step }).compactMap(\.capability)
        where isMissing(name) && !missing.contains(name) { missing.append(name) }
        throw Refusal(path: path, errno: .eperm, denial: .capabilities(missing))
    }

    private func makeDirectory(_ path: String) throws(Refusal) {
        if process.files.exists(path) { return }
        try makeDirectory(Path.parent(path))
        try checkWrite(path)
        try? process.files.makeDirectory(path)
        own(path)
    }

    /// Checks that the file `path` can be created. Skips the check if its directory is missing.
    private func checkWrite(_ path: String) throws(Refusal) {
        let directory = Path.parent(path)
        guard let status = try? process.files.stat(directory) else { return }
        if (try? process.files.isReadOnly(directory)) == true {
            throw readOnly(path, in: directory)
        }
        if credentials.allows(status, 2) { return }
        throw Refusal(
            path: path, errno: .eacces,
            denial: credentials.user.id == 0
                ? .capabilities(["DAC_OVERRIDE"])
                : .permission(directory: directory, user: credentials.user.id))
    }

    private func readOnly(_ path: String, in directory: String) -> Refusal {
        Refusal(path: path, errno: .erofs, denial: .readOnly(directory: directory))
    }

    private func own(_ path: String) {
        let user = credentials.user
        if user.id != 0 { try? process.files.setOwner(path, user: user.id, group: user.groupID) }
    }

    private func message(of step: StartUpStep, _ refusal: Refusal) -> String {
        let words: KeyValuePairs = [
            "{path}": refusal.path, "{directory}": Path.parent(refusal.path),
            "{errno}": "\(refusal.errno.rawValue)", "{code}": "\(refusal.errno)",
            "{error}": refusal.errno.text, "{lowercase error}": refusal.errno.text.lowercased(),
            "{pid}": "\(process.id)",
        ]
        let text = TimeFormat.render(CivilTime(process.simulation.now), step.message)
        return words.reduce(text) { $0.replacing($1.key, with: $1.value) } + "\n"
    }
}

/// Wraps a server, and runs the startup steps of its image first.
private struct ServerWithStartUp: Program {
    let name: String
    let server: any Program

    func run(_ process: Process) async -> Int32 {
        var startUp = StartUp(of: name, process)
        switch await startUp.run(listen: {}) {
        case .serves: return await server.run(process)
        case .exits(let status): return status
        case .hangs:
            await process.simulation.waitUntilCancelled()
            return 0
        }
    }
}

extension ProgramCatalog {
    /// Wraps servers in `ServerWithStartUp`. nginx is not wrapped: it runs its steps after reading its configuration.
    package mutating func addStartUpSteps() {
        for name in [
            "apache", "cgi-server", "elasticsearch", "grafana", "httpd", "mongod", "mysqld",
            "postgres", "prometheus", "rabbitmq-server", "redis-server",
        ] {
            self[name] = self[name].map { ServerWithStartUp(name: name, server: $0) }
        }
    }
}
