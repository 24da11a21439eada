import API
import Encoding

/// Builds the objects of a directory with a `kustomization.yaml`, for `-k` and `kubectl kustomize`.
///
/// ```
///   resources ─▶ generators ─▶ components ─▶ patches ─▶ namespace, names, labels ─▶ replicas, images
///   once, at the top:  hashes ─▶ references to renamed objects ─▶ order
/// ```
///
/// Upstream: kubernetes-sigs/kustomize api/internal/target.
/// Differs: a kustomization cannot have `replacements`, `vars`, `helmCharts`, plugins or remote
/// directories but the Gateway API's, and may read files outside its own directory.
struct Kustomizer {
    static let spec = CommandSpec(
        "kustomize", summary: "Build a kustomization target", flags: [.string("output", "o")]
    ) {
        (invocation) async throws(KubectlError) in
        guard invocation.arguments.count <= 1 else {
            throw .message("specify one path to kustomization.yaml")
        }
        let output = invocation.flags.string("output")
        let text = try await yaml(of: invocation.arguments.first ?? ".", invocation)
        guard let path = output else {
            return try await invocation.printData(text)
        }
        let environment = invocation.environment
        guard !environment.files.isDirectory(environment.absolute(path)) else {
            throw .message("a directory for --output is not supported by Kubarium; name a file")
        }
        do { try environment.files.write(Array(text.utf8), to: environment.absolute(path)) } catch {
            throw .message("open \(path): \(error)")
        }
    }

    private static let fields = [
        "apiVersion", "kind", "metadata", "resources", "components", "configMapGenerator",
        "secretGenerator", "generatorOptions", "patches", "namespace", "namePrefix", "nameSuffix",
        "labels", "commonAnnotations", "replicas", "images",
    ]
    private static let successors = [
        "bases": "resources", "commonLabels": "labels", "patchesStrategicMerge": "patches",
        "patchesJson6902": "patches",
    ]

    let invocation: Invocation
    /// Bounds cycles, and bases that multiply.
    private var directoriesLeft = 200

    init(_ invocation: Invocation) { self.invocation = invocation }

    /// The objects as YAML documents, in the order in which they can be applied.
    static func yaml(of folder: String, _ invocation: Invocation) async throws(KubectlError)
        -> String
    {
        var kustomizer = Kustomizer(invocation)
        return try await kustomizer.build(folder, onto: ResourceSet()).finished.map(Formats.yaml)
            .joined(separator: "---\n")
    }

    /// A component gets the objects so far as `set`; a base starts with none.
    private mutating func build(_ folder: String, onto set: ResourceSet) async throws(KubectlError)
        -> ResourceSet
    {
        let file = try await kustomization(in: folder)
        var set = set
        for name in file.texts("resources") + file.texts("bases") {
            let path = Self.path(name, in: folder)
            if invocation.environment.files.isDirectory(invocation.environment.absolute(path)) {
                try set.add(await build(path, onto: ResourceSet()).resources)
            } else {
                try set.add(
                    await documents(path).flatMap { ManifestReader.items(of: $0) ?? [$0] }.map(
                        KustomizeResource.init))
            }
        }
        try generate(file, in: folder, into: &set)
        for name in file.texts("components") {
            set = try await build(Self.path(name, in: folder), onto: set)
        }
        let merges = file.texts("patchesStrategicMerge").map {
            Value.object(Object([($0.contains("\n") ? "patch" : "path", .string($0))]))
        }
        for entry in merges + file.list("patches") + file.list("patchesJson6902") {
            let patches =
                if let text = entry["patch"].string { try parse(Array(text.utf8), "patch") } else {
                    try await documents(Self.path(entry["path"].string ?? "", in: folder))
                }
            for patch in patches { try set.apply(patch, to: entry["target"]) }
        }
        try set.transform(as: file)
        return set
    }

    static func path(_ name: String, in folder: String) -> String {
        name.hasPrefix("/") || name.contains("://") || folder == "." ? name : "\(folder)/\(name)"
    }

    private mutating func kustomization(in folder: String) async throws(KubectlError) -> Value {
        directoriesLeft -= 1
        guard directoriesLeft >= 0 else {
            throw .message("the kustomizations form a cycle, or include more than 200 directories")
        }
        if folder.contains("github.com/") { return try await remoteKustomization(in: folder) }
        let environment = invocation.environment
        let paths = ["kustomization.yaml", "kustomization.yml", "Kustomization"].map {
            Self.path($0, in: folder)
        }
        guard let path = paths.first(where: { environment.files.exists(environment.absolute($0)) })
        else {
            throw .message(
                "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '\(environment.absolute(folder))'"
            )
        }
        guard let file = try await documents(path).first?.object else {
            throw .message("kustomization.yaml is empty")
        }
        for name in file.names where !Self.fields.contains(name) {
            guard let successor = Self.successors[name] else {
                throw .message(
                    "invalid Kustomization: the field \(GoText.quoted(name)) is unknown or not supported by Kubarium; use \(Self.fields.dropFirst(3).joined(separator: ", "))"
                )
            }
            try await invocation.printError(
                "# Warning: '\(name)' is deprecated. Please use '\(successor)' instead.\n")
        }
        try Self.checkFields(of: .object(file), in: environment.absolute(folder))
        try Self.checkImages(of: .object(file))
        return .object(file)
    }

    /// The kustomization at `github.com/OWNER/REPOSITORY/FOLDER?ref=TAG`, if the simulated Internet has it.
    private func remoteKustomization(in address: String) async throws(KubectlError) -> Value {
        let parts = (address.splitOnce("github.com/")?.1 ?? "").prefix { $0 != "?" }
            .split(separator: "/")
        let path = (parts.prefix(2) + ["main"] + parts.dropFirst(2)).joined(separator: "/")
        guard
            let file = try? await documents(
                "https://raw.githubusercontent.com/\(path)/kustomization.yaml"
            ).first
        else { throw .message("remote directories are not supported by Kubarium; use git clone") }
        return file
    }

    /// The members of the objects that a field holds, or lists.
    private static let members = [
        "images": "name newName newTag digest", "replicas": "name count",
        "labels": "pairs includeSelectors includeTemplates",
        "configMapGenerator": "name namespace behavior literals files envs options",
        "secretGenerator": "name namespace behavior literals files envs options type",
        "patches": "path patch target", "patchesJson6902": "path patch target",
        "target": "group version kind name namespace labelSelector annotationSelector",
        "generatorOptions": "labels annotations disableNameSuffixHash immutable",
        "options": "labels annotations disableNameSuffixHash immutable",
    ]
    /// Members that upstream has besides.
    private static let refusedMembers = [
        "images.tagSuffix", "labels.fields", "configMapGenerator.env", "secretGenerator.env",
        "patches.options",
    ]

    private static func checkFields(of file: Value, in folder: String) throws(KubectlError) {
        if let kind = file["kind"].string, !["Kustomization", "Component"].contains(kind) {
            throw .message(
                "Failed to read kustomization file under \(folder):\nkind should be Kustomization or Component"
            )
        }
        var pending = (file.object ?? Object()).map { ($0.name, $0.value) }
        while let (field, value) = pending.popLast() {
            guard let known = members[field]?.split(separator: " ") else { continue }
            for (name, member) in (value.array ?? [value]).flatMap({ Array($0.object ?? Object()) })
            {
                guard !refusedMembers.contains("\(field).\(name)") else {
                    throw .message("\(name) in \(field) is not supported by Kubarium")
                }
                guard known.contains(name[...]) else {
                    throw .message(
                        "invalid Kustomization: json: unknown field \(GoText.quoted(name))")
                }
                if name != "labels" { pending.append((name, member)) }
            }
        }
    }

    /// Refuses a tag without quotes that YAML reads as a number: `1.20` would become `1.2`.
    private static func checkImages(of file: Value) throws(KubectlError) {
        for rule in file.list("images") {
            for field in ["name", "newName", "newTag", "digest"] where rule[field]?.real != nil {
                throw .message(
                    "invalid Kustomization: json: cannot unmarshal number into Go struct field Image.images.\(field) of type string"
                )
            }
        }
    }

    private func documents(_ path: String) async throws(KubectlError) -> [Value] {
        try parse(await ManifestReader(invocation).files(of: path).first?.bytes ?? [], path)
    }

    private func parse(_ bytes: [UInt8], _ name: String) throws(KubectlError) -> [Value] {
        do { return try Manifest.documents(bytes) } catch {
            throw .message("error parsing \(name): \(error)")
        }
    }
}
