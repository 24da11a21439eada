import ContainerRuntime
import Digests
import Encoding
import Machine
import Simulation
import Userland

/// Carries out a Dockerfile, stage by stage.
struct ImageBuilder {
    let call: Call
    private let runtime: NodeRuntime
    /// The directory that COPY reads.
    private let context: String
    /// The values of `--build-arg`. `arguments` holds the values of the ARG instructions so far.
    private let given: Environment
    private var arguments = Environment()
    /// Whether the steps and the output of RUN are hidden.
    let isQuiet: Bool
    /// Whether a step was left out because it needs something that Kubarium lacks.
    var hasSkipped = false
    /// The stages, with lowercase names. A stage's `shell` runs the commands that are not JSON lists.
    private var stages: [(name: String?, image: Image, shell: [String])] = []

    init(_ call: Call, _ runtime: NodeRuntime, context: String, given: Environment, isQuiet: Bool) {
        self.isQuiet = isQuiet
        self.call = call
        self.runtime = runtime
        self.context = context
        self.given = given
    }

    private var variables: Environment {
        var all = arguments
        all.merge(stages.last?.image.config.environment ?? Environment())
        return all
    }

    /// The image of the stage `target`, or of the last.
    mutating func build(_ dockerfile: String, target: String?) async throws -> Image {
        let instructions = Instruction.parse(dockerfile)
        let target = target?.lowercased()
        for (index, instruction) in instructions.enumerated() {
            if instruction.name == "FROM", target != nil, stages.last?.name == target { break }
            let step = "Step \(index + 1)/\(instructions.count)"
            if !isQuiet {
                try await call.print("\(step) : \(instruction.name) \(instruction.text)")
            }
            do { try await performOrSkip(instruction) } catch let error
                where !(error is CancellationError)
            {
                throw AppletFailure(
                    "Dockerfile:\(instruction.line): \((error as? AppletFailure)?.message ?? (error as? FileError)?.text ?? "\(error)")"
                )
            }
        }
        guard var image = stages.last?.image else {
            throw AppletFailure("the Dockerfile has no FROM")
        }
        guard target == nil || stages.last?.name == target else {
            throw AppletFailure("target stage \"\(target ?? "")\" could not be found")
        }
        try await declareStandIn(&image)
        image.digest = "sha256:" + Digest.sha256.hex(try ImageArchive.pack(image))
        return image
    }

    mutating func perform(_ instruction: Instruction) async throws {
        let words = try instruction.words(variables)
        guard !instruction.text.isEmpty else {
            throw AppletFailure("\(instruction.name) needs an argument")
        }
        let first = words.first ?? ""
        if instruction.name == "ARG" {
            let (name, value) = first.halves(at: "=") ?? (first, arguments[first] ?? "")
            return arguments[name] = given[name] ?? value
        }
        if instruction.name == "FROM" {
            var image = try await source(first)
            image.files = FileSystem(copying: image.files)
            inheritsCommand = true
            let shell = stage(first).map { stages[$0].shell } ?? ["/bin/sh", "-c"]
            return stages.append((words.count == 3 ? words[2].lowercased() : nil, image, shell))
        }
        guard var image = stages.last?.image, let shell = stages.last?.shell else {
            throw AppletFailure("no build stage in current context; begin with FROM")
        }
        let pairs =
            first.contains("=")
            ? words.compactMap { $0.halves(at: "=") }
            : [(first, words.dropFirst().joined(separator: " "))]
        let command = instruction.command(shell: shell)
        let before = FileSystem(copying: image.files)
        switch instruction.name {
        case "RUN":
            try await run(
                command, in: image, output: isQuiet ? DiscardingSink() : call.process.output,
                error: call.process.error)
        case "COPY", "ADD": try await copy(words, instruction.flags, into: image)
        case "ENV": image.config.environment.merge(Environment(pairs))
        case "LABEL": image.config.labels.merge(pairs) { $1 }
        case "CMD":
            image.config.command = command
            inheritsCommand = false
        case "ENTRYPOINT":
            image.config.entrypoint = command
            if inheritsCommand { image.config.command = [] }
        case "EXPOSE": image.config.ports += words.compactMap { Int($0.prefix(while: \.isNumber)) }
        case "STOPSIGNAL":
            guard let signal = SignalName.canonical(first).flatMap(SignalName.signal) else {
                throw AppletFailure("the signal \(first) is unknown or not supported by Kubarium")
            }
            image.config.stopSignal = signal
        case "SHELL":
            guard let list = instruction.list, !list.isEmpty else {
                throw AppletFailure("SHELL requires the arguments to be in JSON form")
            }
            stages[stages.count - 1].shell = list
        case "USER":
            image.config.user = first
            try addMissingUser(to: image)
        case "WORKDIR", "VOLUME":
            for word in words {
                try image.files.makeDirectory(image.resolve(word), withParents: true)
            }
            if instruction.name == "WORKDIR" {
                image.config.workingDirectory = image.resolve(first)
            }
        // Kubernetes ignores both instructions.
        case "MAINTAINER", "HEALTHCHECK": break
        default:
            throw AppletFailure(
                "the instruction \(instruction.name) is unknown or not supported by Kubarium")
        }
        try image.addStep("\(instruction.name) \(instruction.text)", since: before)
        stages[stages.count - 1].image = image
    }

    /// Whether the stage still has its base image's CMD, which an ENTRYPOINT would clear.
    private var inheritsCommand = true

    /// The index of the stage with this name or number.
    private func stage(_ name: String) -> Int? {
        stages.indices.first { stages[$0].name == name.lowercased() || String($0) == name }
    }

    /// Returns the image of the earlier stage called `name`, or else the image with that name.
    private func source(_ name: String) async throws -> Image {
        if let index = stage(name) { return stages[index].image }
        if name == "scratch", let reference = ImageReference(name) {
            return Image(reference, sizeBytes: 0, files: FileSystem(call.simulation))
        }
        return try await runtime.obtain(name)
    }

    /// - Throws: If `command` fails. A command that still runs after `limit` is stopped and counts
    ///   as successful.
    func run(
        _ command: [String], in image: Image, output: any ByteSink, error: any ByteSink,
        atMost limit: Duration? = nil
    ) async throws {
        guard let user = UserDatabase(image.files).user(image.config.user) else {
            throw AppletFailure("unable to find user \(image.config.user)")
        }
        let shared = ["/etc/resolv.conf", "/etc/hosts", "/dev"]
        for path in shared {
            try image.files.mount(
                call.files, from: path, at: path, device: "tmpfs", type: "tmpfs",
                isReadOnly: path != "/dev")
        }
        let machine = SimulatedMachine(
            simulation: call.simulation, files: image.files, network: call.process.network,
            hostname: "buildkitsandbox", programs: runtime.configuration.programs, user: user)
        defer {
            machine.processes.killAll()
            for path in shared { image.files.unmount(path) }
        }
        let program: Executable
        do {
            program = try machine.executable(
                for: command, path: variables["PATH"] ?? "", workingDirectory: image.resolve(""))
        } catch { throw AppletFailure(error.runtimeText) }
        try await call.flush()
        let running = machine.processes.start(
            program.program, arguments: program.arguments, environment: variables,
            workingDirectory: image.resolve(""),
            streams: .init(input: FixedSource(call.simulation), output: output, error: error),
            on: machine)
        if let limit {
            try await call.sleep(limit)
            if running.exitCode == nil { return }
        }
        let code = try await running.wait()
        guard code == 0 else {
            throw AppletFailure(
                "The command '\(command.joined(separator: " "))' returned a non-zero code: \(code)")
        }
    }

    private func copy(_ words: [String], _ flags: [String: String], into image: Image) async throws
    {
        guard words.count > 1, let target = words.last else {
            throw AppletFailure("COPY requires at least two arguments")
        }
        let (files, root) =
            if let stage = flags["from"] { (try await source(stage).files, "") } else {
                (call.files, context)
            }
        let rules = try IgnoreFile(root.isEmpty ? "" : files.text(root + "/.dockerignore") ?? "")
        func isKept(_ path: String) -> Bool {
            !rules.excludes(String(path.dropFirst(root.count).trimmingPrefix("/")))
        }
        let place = image.resolve(target)
        let owner = flags["chown"].flatMap(UserDatabase(image.files).user)
        for word in words.dropLast() {
            // Resolving from the root keeps `..` inside the context.
            let named = call.process.resolve(root + call.process.resolve("/" + word))
            let matching =
                files.exists(named)
                ? [named] : root.isEmpty ? [] : call.process.paths(matching: named)
            let found = matching.filter { path in
                isKept(path) || files.descendants(of: path).contains { isKept(Path.join(path, $0)) }
            }
            if found.isEmpty { throw AppletFailure("\"/\(word)\": not found in the build context") }
            for path in found {
                let isInto = target.hasSuffix("/") || image.files.isDirectory(place)
                let copies =
                    files.isDirectory(path)
                    ? files.descendants(of: path).map {
                        (Path.join(path, $0), Path.join(place, $0))
                    } : [(path, isInto ? Path.join(place, Path.name(path)) : place)]
                for (from, to) in copies where isKept(from) {
                    try image.files.makeDirectory(
                        files.isDirectory(from) ? to : Path.parent(to), withParents: true)
                    if !files.isDirectory(from) { try image.files.write(to, files.read(from)) }
                    try image.files.setMode(
                        to, flags["chmod"].flatMap { UInt16($0, radix: 8) } ?? files.stat(from).mode
                    )
                    if let owner {
                        try image.files.setOwner(to, user: owner.id, group: owner.groupID)
                    }
                }
            }
        }
    }
}

extension Image {
    /// Resolves `path` relative to the image's working directory.
    fileprivate func resolve(_ path: String) -> String {
        "/"
            + (path.hasPrefix("/") ? path : config.workingDirectory + "/" + path).split(
                separator: "/"
            ).filter { $0 != "." }.joined(separator: "/")
    }
}
