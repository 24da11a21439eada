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
/// directories but the Gateway API's.
struct Kustomizer {
    static let spec = CommandSpec(
        "kustomize", summary: "Build a kustomization target",
        flags: [.string("output", "o"), .string("load-restrictor")]
    ) {
        (invocation) async throws(KubectlError) in
        guard invocation.arguments.count <= 1 else {
            throw .message("specify one path to kustomization.yaml")
        }
        let output = invocation.flags.string("output")
        let restrictor = invocation.flags.string("load-restrictor") ?? "LoadRestrictionsRootOnly"
        guard ["LoadRestrictionsRootOnly", "LoadRestrictionsNone"].contains(restrictor) else {
            throw .message(
                "illegal flag value --load-restrictor \(restrictor); legal values: [LoadRestrictionsRootOnly LoadRestrictionsNone]"
            )
        }
        let text = try await yaml(
            of: invocation.arguments.first ?? ".", invocation,
            readsAnywhere: restrictor == "LoadRestrictionsNone")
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

    private static let versions = [
        "Kustomization": "kustomize.config.k8s.io/v1beta1",
        "Component": "kustomize.config.k8s.io/v1alpha1",
    ]
    private static let successors = [
        "bases": "resources", "commonLabels": "labels", "patchesStrategicMerge": "patches",
        "patchesJson6902": "patches",
    ]

    let invocation: Invocation
    /// Whether a kustomization may name files outside its own directory.
    private let readsAnywhere: Bool
    /// How many more directories may be built. The limit stops cycles and exponential growth in the number of bases.
    private var directoriesLeft = 200

    private init(_ invocation: Invocation, readsAnywhere: Bool) {
        self.invocation = invocation
        self.readsAnywhere = readsAnywhere
    }

    /// The objects as YAML documents, in the order in which they can be applied.
    static func yaml(of folder: String, _ invocation: Invocation, readsAnywhere: Bool = false)
        async throws(KubectlError) -> String
    {
        var kustomizer = Kustomizer(invocation, readsAnywhere: readsAnywhere)
        return try await kustomizer.build(folder, onto: ResourceSet()).finished.map(Formats.yaml)
            .joined(separator: "---\n")
    }

    /// Builds `folder` on top of `set`. For a component, `set` has the objects so far; for a base, it is empty.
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
                    await documents(self.path(ofFile: name, in: folder)).flatMap {
                        ManifestReader.items(of: $0) ?? [$0]
                    }.map(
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
            for patch in try await patches(of: entry, in: folder) {
                try set.apply(patch, to: entry["target"])
            }
        }
        try set.transform(as: file)
        return set
    }

    private func patches(of entry: Value, in folder: String) async throws(KubectlError) -> [Value] {
        switch (entry["patch"].string, entry["path"].string) {
        case (let text?, nil): try parse(Array(text.utf8), "patch")
        case (nil, let name?): try await documents(path(ofFile: name, in: folder))
        case (nil, nil): throw .message("must specify one of patch and path in each of patches")
        case (_?, _?): throw .message("patch and path can't be set at the same time")
        }
    }

    /// The path of a file that the kustomization in `folder` names.
    ///
    /// - Throws: If it lies outside that directory.
    func path(ofFile name: String, in folder: String) throws(KubectlError) -> String {
        let path = Self.path(name, in: folder)
        let file = FilePath.clean(invocation.environment.absolute(path))
        let root = FilePath.clean(invocation.environment.absolute(folder))
        guard readsAnywhere || path.contains("://") || FilePath.isInside(file, root)
        else { throw .message("security; file '\(file)' is not in or below '\(root)'") }
        return path
    }

    private static func path(_ name: String, in folder: String) -> String {
        name.hasPrefix("/") || name.contains("://") || folder == "." ? name : "\(folder)/\(name)"
    }

    private mutating func kustomization(in folder: String) async throws(KubectlError) -> Value {
        directoriesLeft -= 1
        guard directoriesLeft >= 0 else {
            throw .message("the kustomizations form a cycle, or include more than 200 directories")
        }
        if folder.contains("github.com/") { return try await remoteKustomization(in: folder) }
        let environment = invocation.environment
        let place = FilePath.clean(environment.absolute(folder))
        let paths = ["kustomization.yaml", "kustomization.yml", "Kustomization"].map {
            Self.path($0, in: folder)
        }.filter { environment.files.exists(environment.absolute($0)) }
        guard let path = paths.first else {
            throw .message(
                "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '\(place)'"
            )
        }
        guard paths.count == 1 else {
            throw .message("Found multiple kustomization files under: " + place)
        }
        guard let written = try await documents(path).first, !written.isNull else {
            throw .message("kustomization.yaml is empty")
        }
        let file = try KustomizationType.file.decode(written)
        for name in file.object?.names ?? [] {
            guard let successor = Self.successors[name] else { continue }
            try await invocation.printError(
                "# Warning: '\(name)' is deprecated. Please use '\(successor)' instead.\n")
        }
        try Self.checkKind(of: file, in: place)
        return file
    }

    private static func checkKind(of file: Value, in folder: String) throws(KubectlError) {
        let opening = "Failed to read kustomization file under \(folder):\n"
        let kind = file["kind"].string ?? "Kustomization"
        guard let version = versions[kind] else {
            throw .message(opening + "kind should be Kustomization or Component")
        }
        guard ["", version].contains(file.text("apiVersion")) else {
            throw .message(opening + "apiVersion for \(kind) should be \(version)")
        }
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

    private func documents(_ path: String) async throws(KubectlError) -> [Value] {
        try parse(await ManifestReader(invocation).files(of: path).first?.bytes ?? [], path)
    }

    private func parse(_ bytes: [UInt8], _ name: String) throws(KubectlError) -> [Value] {
        do { return try Manifest.documents(bytes) } catch {
            throw .message("error parsing \(name): \(error)")
        }
    }
}
