import API
import Encoding
import Machine
import Userland

/// The cluster as Helm uses it, through the machine's kubectl and its kubeconfig.
struct ReleaseStore {
    private let process: Process
    private let flags: [String]
    private(set) var namespace = "default"

    init(_ options: LongOptions, _ call: Call) async throws {
        process = call.process
        flags =
            options.all("kubeconfig").map { "--kubeconfig=" + $0 }
            + options.all("kube-context").map { "--context=" + $0 }
        let own = try? await kubectl(["config", "view", "--minify", "-o", "jsonpath={..namespace}"])
        namespace =
            [options["namespace"], process.environment["HELM_NAMESPACE"], own].compactMap(\.self)
            .first { !$0.isEmpty } ?? namespace
    }

    /// Runs kubectl, on `objects` if they are given. **Throws** its error.
    @discardableResult
    func kubectl(_ words: [String], on objects: [Value]? = nil) async throws -> String {
        if objects == [] { return "" }
        let input = (objects ?? []).map { YAMLWriter.write($0) }.joined(separator: "---\n")
        let result = try await process.capture(
            ["kubectl"] + flags + words + (objects == nil ? [] : ["-f", "-"]), input: input.bytes)
        guard result.code == 0 else {
            throw HelmError(
                SavedText.lines(result.error.trimmingPrefix("error: ")).joined(separator: "\n"))
        }
        return String(decoding: result.output, as: UTF8.self)
    }

    func get(_ words: [String] = [], _ objects: [Value]? = nil) async throws -> [Value] {
        try JSONParser.sequence(
            await kubectl(["get", "-o", "json", "--ignore-not-found"] + words, on: objects).bytes
        ).flatMap { $0["items"].array ?? [$0] }
    }

    func apply(_ objects: [Value]) async throws {
        try await kubectl(
            ["apply", "--server-side", "--force-conflicts", "--field-manager=helm"], on: objects)
    }

    func delete(_ objects: [Value], waits: Bool = false) async throws {
        try await kubectl(["delete", "--ignore-not-found", "--wait=\(waits)"], on: objects)
    }

    func save(_ release: Release) async throws { try await apply([release.secret]) }

    /// The revisions of one release or of all. **Order**: by name, then oldest first.
    func revisions(of name: String?, inAllNamespaces: Bool = false) async throws -> [Release] {
        try await get([
            "secrets", inAllNamespaces ? "-A" : "--namespace=" + namespace, "-l",
            "owner=helm" + (name.map { ",name=" + $0 } ?? ""),
        ])
        .compactMap(Release.init(secret:)).sorted {
            ($0.name, $0.namespace, $0.revision) < ($1.name, $1.namespace, $1.revision)
        }
    }
}
