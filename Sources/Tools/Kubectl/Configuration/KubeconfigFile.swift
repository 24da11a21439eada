import API

/// One validated kubeconfig file, in the form in which kubectl writes it.
struct KubeconfigFile {
    let path: String
    private(set) var value: Value
    /// Whether the file has changes that must be saved.
    private(set) var isChanged = false

    /// An empty kubeconfig, for a file that does not exist yet.
    init(path: String) {
        self.path = path
        value = Self.empty
    }

    static var empty: Value {
        [
            "apiVersion": "v1", "clusters": .null, "contexts": .null, "current-context": "",
            "kind": "Config", "users": .null,
        ]
    }

    /// Reads the contents of a file.
    ///
    /// - Throws: Client-go's error if the file is not a kubeconfig or an entry has invalid base64.
    init(path: String, bytes: [UInt8], memory: KubectlMemory? = nil) throws(KubectlError) {
        self.path = path
        do throws(KubectlError) {
            value =
                if let memory { try memory.kubeconfig(bytes, parse: Self.parse) } else {
                    try Self.parse(bytes)
                }
        } catch {
            throw .message("error loading config file \"\(path)\": \(error.text)")
        }
    }

    private static func parse(_ bytes: [UInt8]) throws(KubectlError) -> Value {
        do { return try KubeconfigDocument(parsing: Formats.text(bytes)).normalized } catch {
            throw .message(error.message)
        }
    }

    // MARK: - Entries

    func entry(_ list: String, named name: String) -> Value? {
        value[list].array?.first { $0["name"].string == name }
    }

    /// Inserts an entry into its list, which is sorted by name.
    mutating func put(_ entry: Value, in list: String) {
        let others = (value[list].array ?? []).filter { $0["name"] != entry["name"] }
        value[list] = .array(Self.byName(others + [entry]))
        isChanged = true
    }

    mutating func remove(_ name: String, from list: String) {
        let rest = (value[list].array ?? []).filter { $0["name"].string != name }
        value[list] = rest.isEmpty ? .null : .array(rest)
        isChanged = true
    }

    /// The default context; empty if the file names none.
    var currentContext: String {
        get { value["current-context"].string ?? "" }
        set {
            value["current-context"] = .string(newValue)
            isChanged = true
        }
    }

    static func byName(_ entries: [Value]) -> [Value] {
        entries.sorted { ($0["name"].string ?? "") < ($1["name"].string ?? "") }
    }
}
