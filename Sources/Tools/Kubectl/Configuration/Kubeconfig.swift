import API

/// The kubeconfig files in use, merged.
///
/// ```
///   --kubeconfig FILE              this file alone
///   $KUBECONFIG=a:b                those of a and b that are there
///   ~/.kube/config                 without either
/// ```
/// If several files set the current context or have an entry with the same name, the first file wins. An existing entry
/// is changed in the file that has it. A new entry is added to the first file.
///
/// Upstream: client-go tools/clientcmd/loader.go, config.go.
struct Kubeconfig {
    /// The files that exist, in order of precedence.
    private var files: [KubeconfigFile]
    /// Where the current context and new entries are written.
    let path: String

    /// Reads the kubeconfig files in use. There may be none.
    static func load(
        _ environment: KubectlEnvironment, _ flags: FlagValues, mayBeNew: Bool = false
    ) throws(KubectlError) -> Kubeconfig {
        if let explicit = flags.string("kubeconfig"), !explicit.isEmpty {
            guard environment.files.exists(environment.absolute(explicit)) else {
                if mayBeNew { return Kubeconfig([], path: explicit) }
                throw .message("stat \(explicit): no such file or directory")
            }
            return try Kubeconfig([explicit], environment)
        }
        let paths = candidates(environment.variables)
        let present = paths.filter { environment.files.exists(environment.absolute($0)) }
        // If all files are missing, upstream creates the last one.
        if present.isEmpty { return Kubeconfig([], path: paths.last ?? "") }
        return try Kubeconfig(present, environment)
    }

    /// The paths that `$KUBECONFIG` names, or else `~/.kube/config`.
    static func candidates(_ variables: [String: String]) -> [String] {
        var named: [String] = []
        for path in (variables["KUBECONFIG"] ?? "").split(separator: ":").map(String.init)
        where !named.contains(path) {
            named.append(path)
        }
        return named.isEmpty ? [(variables["HOME"] ?? "/root") + "/.kube/config"] : named
    }

    private init(_ paths: [String], _ environment: KubectlEnvironment) throws(KubectlError) {
        var files: [KubeconfigFile] = []
        for path in paths {
            let bytes: [UInt8]
            do { bytes = try environment.files.read(environment.absolute(path)) } catch {
                throw .message("error loading config file \"\(path)\": open \(path): \(error)")
            }
            files.append(try KubeconfigFile(path: path, bytes: bytes, memory: environment.memory))
        }
        self.init(files, path: paths.first ?? "")
    }

    init(_ files: [KubeconfigFile], path: String) {
        self.files = files
        self.path = path
    }

    // MARK: - Contents

    /// The merged contents of all files.
    var value: Value {
        var merged = files.first?.value ?? KubeconfigFile.empty
        for list in ["clusters", "contexts", "users"] {
            var names: Set<String> = []
            let entries = files.flatMap { $0.value[list].array ?? [] }.filter {
                names.insert($0["name"].string ?? "").inserted
            }
            merged[list] = entries.isEmpty ? .null : .array(KubeconfigFile.byName(entries))
        }
        merged["current-context"] = .string(currentContext)
        return merged
    }

    func entry(_ list: String, _ member: String, named name: String) -> Value? {
        place(of: name, in: list).flatMap { files[$0].entry(list, named: name)?[member] }
    }

    /// The file that defines an entry. Relative paths in the entry are resolved against that file's folder.
    func origin(of name: String, in list: String) -> String? {
        place(of: name, in: list).map { files[$0].path }
    }

    private func place(of name: String, in list: String) -> Int? {
        files.firstIndex { $0.entry(list, named: name) != nil }
    }

    var currentContext: String {
        files.lazy.map(\.currentContext).first { !$0.isEmpty } ?? ""
    }

    // MARK: - Changes

    /// Sets the current context. An empty name clears it in the first file that sets one.
    mutating func setCurrentContext(_ name: String) {
        let place = files.firstIndex { !$0.currentContext.isEmpty }
        let changed = name.isEmpty ? place ?? defaultPlace() : defaultPlace()
        files[changed].currentContext = name
    }

    /// Changes an entry in the file that has it, or creates it.
    mutating func put(_ entry: Value, as name: String, in list: String, _ member: String) {
        let place = place(of: name, in: list) ?? defaultPlace()
        // Upstream's types write these fields even if they are empty.
        let empty: [String: Value] = [
            "cluster": ["server": ""], "context": ["cluster": "", "user": ""],
        ]
        files[place].put(
            ["name": .string(name), member: empty[member]?.overlaid(with: entry) ?? entry], in: list
        )
    }

    mutating func remove(_ name: String, from list: String) {
        if let place = place(of: name, in: list) { files[place].remove(name, from: list) }
    }

    /// Gives an entry another name, in the file that has it.
    mutating func rename(_ name: String, to new: String, in list: String) {
        guard let place = place(of: name, in: list),
            var entry = files[place].entry(list, named: name)
        else { return }
        entry["name"] = .string(new)
        files[place].remove(name, from: list)
        files[place].put(entry, in: list)
    }

    private mutating func defaultPlace() -> Int {
        if let place = files.firstIndex(where: { $0.path == path }) { return place }
        files.append(KubeconfigFile(path: path))
        return files.count - 1
    }

    /// Writes the files that were changed.
    func save(_ environment: KubectlEnvironment) throws(KubectlError) {
        for file in files where file.isChanged {
            do {
                let path = environment.absolute(file.path)
                try environment.files.makeDirectory(FilePath.parent(path))
                try environment.files.write(Array(Formats.yaml(file.value).utf8), to: path)
            } catch { throw .message("open \(file.path): \(error)") }
        }
    }
}
