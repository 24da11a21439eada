import API
import Encoding
import Simulation

/// `kubectl cp`: files between this machine and a container, as a tar archive through `exec`.
///
/// ```
///   a folder here ──▶ archive ──▶ exec: tar -xmf -  ──▶ the container's files
///   a folder here ◀── archive ◀── exec: tar cf -    ◀── the container's files
/// ```
/// Upstream: kubectl pkg/cmd/cp/cp.go.
///
/// `kubectl cp` always reports tar's read errors, which determine the exit code. Upstream may finish before it receives
/// those errors.
enum KubectlCopy {
    static let spec = CommandSpec(
        "cp", summary: "Copy files and directories to and from containers",
        flags: [.string("container", "c"), .bool("no-preserve"), .int("retries")], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        guard invocation.arguments.count == 2 else {
            throw .message("source and destination are required")
        }
        let source = try FileSpec(invocation.arguments[0])
        let destination = try FileSpec(invocation.arguments[1])
        guard source.pod == nil || destination.pod == nil else {
            throw .message("one of src or dest must be a local file specification")
        }
        guard source.pod != nil || destination.pod != nil else {
            throw .message("one of src or dest must be a remote file specification")
        }
        guard !source.file.isEmpty, !destination.file.isEmpty else {
            throw .message("filepath can not be empty")
        }
        if let pod = destination.pod {
            try await upload(source.file, to: destination, pod, invocation)
        } else if let pod = source.pod {
            try await download(source, pod, to: destination.file, invocation)
        }
    }

    // MARK: - Into a container

    private static func upload(
        _ source: String, to destination: FileSpec, _ pod: String, _ invocation: Invocation
    ) async throws(KubectlError) {
        guard invocation.environment.files.exists(invocation.environment.absolute(source)) else {
            throw .message("\(source) doesn't exist in local filesystem")
        }
        let container = try await CopyContainer(destination, pod, invocation)
        var target = FilePath.clean(destination.file)
        if await container.isDirectory(target) {
            // The last component of `d/.` is `.`, so the contents of `d` go into the target itself.
            target = FilePath.join(target, FilePath.last(source))
        }
        let archive = try LocalArchive(invocation.environment)
            .read(FilePath.clean(source), as: FilePath.last(target))
        var command = ["tar", "-xmf", "-", "-C", FilePath.parent(target)]
        if invocation.flags.bool("no-preserve") {
            command.insert(contentsOf: ["--no-same-permissions", "--no-same-owner"], at: 1)
        }
        try await container.run(
            command, input: archive.bytes, output: invocation.environment.standardOutput)
    }

    // MARK: - Out of a container

    private static func download(
        _ source: FileSpec, _ pod: String, to destination: String, _ invocation: Invocation
    ) async throws(KubectlError) {
        let container = try await CopyContainer(source, pod, invocation)
        let (bytes, failure) = await read(source.file, in: container, invocation)
        let hint =
            "kubectl exec -n \(GoText.quoted(source.namespace ?? "")) \(GoText.quoted(pod)) -- tar cf -"
            + " \(GoText.quoted(source.file)) | tar xf -"
        try await LocalArchive(invocation.environment).write(
            TarArchive.read(bytes).archive, from: source.file, to: FilePath.clean(destination),
            hint: hint
        ) { (warning) async throws(KubectlError) in try await invocation.printError(warning) }
        if let failure { throw failure }
    }

    /// The archive's bytes. With `--retries`, an interrupted transfer is resumed.
    private static func read(
        _ path: String, in container: CopyContainer, _ invocation: Invocation
    ) async -> (bytes: [UInt8], failure: KubectlError?) {
        let retries = invocation.flags.int("retries") ?? 0
        var bytes: [UInt8] = []
        var tries = 0
        while true {
            let command =
                retries == 0
                ? ["tar", "cf", "-", path]
                : ["sh", "-c", "tar cf - \(path) | tail -c+\(bytes.isEmpty ? 0 : bytes.count + 1)"]
            let output = CollectingSink(invocation.simulation)
            var failure: KubectlError?
            do { try await container.run(command, input: nil, output: output) } catch {
                failure = error
            }
            bytes += output.bytes
            guard !TarArchive.read(bytes).isComplete, retries < 0 || tries < retries,
                !Task.isCancelled
            else { return (bytes, failure) }
            tries += 1
            try? await invocation.print(
                "Resuming copy at \(bytes.count) bytes, retry \(tries)/\(retries)\n")
        }
    }
}

/// One end of a copy: `web:/tmp/x`, `shop/web:/tmp/x`, or a file of this machine.
struct FileSpec {
    var namespace: String?
    var pod: String?
    /// The path, without a trailing slash.
    var file: String

    init(_ word: String) throws(KubectlError) {
        func trimmed(_ path: some StringProtocol) -> String {
            path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : String(path)
        }
        guard let colon = word.firstIndex(of: ":") else {
            file = trimmed(word)
            return
        }
        let owner = word[..<colon].split(separator: "/", omittingEmptySubsequences: false)
        guard !owner[0].isEmpty, owner.count <= 2 else {
            throw .message(
                "filespec must match the canonical format: [[namespace/]pod:]file/path")
        }
        namespace = owner.count == 2 ? String(owner[0]) : nil
        pod = owner.last.map(String.init)
        file = trimmed(word[word.index(after: colon)...])
    }
}

/// A container that runs its own programs, such as `tar`, to carry out a copy.
struct CopyContainer {
    private let invocation: Invocation
    private let pod: ResourceInfo
    private let name: String

    init(
        _ spec: FileSpec, _ pod: String, _ invocation: Invocation
    ) async throws(KubectlError) {
        self.invocation = invocation
        let pods = try await invocation.mapper().resource(named: "pods")
        self.pod = try await invocation.get(pods, pod, in: spec.namespace)
        name = try await KubectlExec.container(of: self.pod, invocation)
    }

    /// Runs a command in the container. Throws the same errors as `exec`.
    func run(
        _ command: [String], input: [UInt8]?, output: any ByteSink
    ) async throws(KubectlError) {
        let streams = RemoteCommand.Streams(
            input: input.map { FixedSource(invocation.simulation, $0) }, output: output,
            error: invocation.environment.standardError)
        let query = command.map { ("command", $0) } + [("container", name)]
        try await RemoteCommand(
            invocation, pod, subresource: "exec", query, streams
        ).run()
    }

    func isDirectory(_ path: String) async -> Bool {
        let nowhere = CollectingSink(invocation.simulation)
        let streams = RemoteCommand.Streams(output: nowhere, error: nowhere)
        let query = ["test", "-d", path].map { ("command", $0) } + [("container", name)]
        let command = RemoteCommand(invocation, pod, subresource: "exec", query, streams)
        guard case .exited(0) = try? await command.outcome() else { return false }
        return true
    }
}
