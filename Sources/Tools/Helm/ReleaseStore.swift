import API
import Encoding
import Machine
import Userland

/// The cluster as Helm uses it, through the machine's kubectl and its kubeconfig.
struct ReleaseStore {
    private let process: Process
    private let flags: [String]
    private(set) var namespace = "default"

    init(_ options: Options, _ call: Call) async throws {
        process = call.process
        flags =
            options.all("kubeconfig").map { "--kubeconfig=" + $0 }
            + options.all("kube-context").map { "--context=" + $0 }
        let own = try? await kubectl(["config", "view", "--minify", "-o", "jsonpath={..namespace}"])
        namespace =
            [options["namespace"], process.environment["HELM_NAMESPACE"], own].compactMap(\.self)
            .first { !$0.isEmpty } ?? namespace
    }

    /// Runs kubectl, and passes it `objects` if they are given. Does nothing if `objects` is an empty list.
    ///
    /// - Throws: kubectl's error.
    @discardableResult
    func kubectl(_ words: [String], on objects: [Value]? = nil) async throws -> String {
        if objects == [] { return "" }
        let input = (objects ?? []).map { YAMLWriter.write($0) }.joined(separator: "---\n")
        let result = try await process.capture(
            ["kubectl"] + flags + words + (objects == nil ? [] : ["-f", "-"]), input: input.bytes)
        guard result.code == 0 else {
            throw HelmError(
                TextFile.lines(result.error.trimmingPrefix("error: ")).joined(separator: "\n"))
        }
        return String(decoding: result.output, as: UTF8.self)
    }

    func get(_ words: [String] = [], _ objects: [Value]? = nil) async throws -> [Value] {
        try JSONParser.sequence(
            await kubectl(["get", "-o", "json", "--ignore-not-found"] + words, on: objects).bytes
        ).flatMap { $0["items"].array ?? [$0] }
    }

    func apply(_ objects: [Value], forces: Bool = true) async throws {
        do {
            try await kubectl(
                ["apply", "--server-side", "--force-conflicts=\(forces)", "--field-manager=helm"],
                on: objects)
        } catch let error as HelmError {
            // Drop the rest of the message, which is kubectl's advice.
            guard let conflict = error.description.firstRange(of: "\nPlease review") else {
                throw error
            }
            throw HelmError(
                "conflict occurred while applying object: "
                    + error.description[..<conflict.lowerBound]
                    + "; --force-conflicts takes the fields over")
        }
    }

    /// The result of `lookup`: the named object (an empty map if it is missing), or a list if no name is given.
    func lookUp(_ query: Engine.Query) async throws -> Value {
        let type =
            query.apiVersion.halves(at: "/").map { "\(query.kind).\($1).\($0)" } ?? query.kind
        let place =
            query.namespace.isEmpty
            ? (query.name.isEmpty ? ["-A"] : []) : ["--namespace=" + query.namespace]
        let found = try await get(place + ["--", type] + (query.name.isEmpty ? [] : [query.name]))
        return query.name.isEmpty
            ? [
                "apiVersion": .string(query.apiVersion), "kind": .string(query.kind + "List"),
                "items": .array(found),
            ] : found.first ?? [:]
    }

    /// `GROUP/VERSION` and `GROUP/VERSION/KIND` of the custom resources; none if the user may not list them.
    func customAPIVersions() async throws -> [String] {
        ((try? await get(["customresourcedefinitions"])) ?? []).compactMap { $0["spec"] }.flatMap {
            spec in
            spec.list("versions").map { "\(spec.text("group"))/\($0.text("name"))" }.flatMap {
                [$0, "\($0)/\(spec["names"]["kind"].string ?? "")"]
            }
        }
    }

    /// The section `RESOURCES` of `helm status`.
    func resources(of release: Release) async throws -> [String] {
        func type(_ object: Value) -> String {
            "\(object.text("apiVersion").split(separator: "/").last ?? "")/\(object.text("kind"))"
        }
        let objects = try release.objects()
        var lines = [String]()
        var seen = Set<String>()
        for name in objects.map(type) where seen.insert(name).inserted {
            let table = try await kubectl(
                ["get", "--ignore-not-found"], on: objects.filter { type($0) == name })
            if !table.isEmpty { lines += ["==> " + name, table] }
        }
        return lines.isEmpty ? [] : ["RESOURCES:"] + lines + [""]
    }

    func delete(_ objects: [Value], waits: Bool = false) async throws {
        try await kubectl(["delete", "--ignore-not-found", "--wait=\(waits)"], on: objects)
    }

    func save(_ release: Release) async throws { try await apply([release.secret]) }

    /// The revisions of one release, or of all releases. They are sorted by name, and then oldest first.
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
