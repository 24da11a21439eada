import API

/// A file of `/etc/cni/net.d`: the plugins to call for each pod, in order.
struct NetworkList: Sendable {
    /// The configuration of each plugin, with the list's `name` and `cniVersion`.
    let plugins: [Value]

    /// A `.conflist` file lists several plugins under `plugins`. A `.conf` or `.json` file configures one plugin.
    init(path: String, bytes: [UInt8]) throws(PluginError) {
        let isList = path.hasSuffix(".conflist")
        func failure(_ text: String) -> PluginError {
            PluginError(
                message:
                    "failed to load CNI config \(isList ? "list " : "")file \(path): error parsing configuration: \(text)"
            )
        }
        let file: Value
        do { file = try JSONParser.parse(Array(Manifest.text(of: bytes).utf8)) } catch {
            throw failure(error.message)
        }
        guard let entries = isList ? file["plugins"].array : [file], !entries.isEmpty else {
            throw failure("no 'plugins' key")
        }
        guard entries.allSatisfy({ $0["type"].string != nil }) else {
            throw failure("missing 'type'")
        }
        plugins = entries.map { entry in
            var entry = entry
            for name in ["name", "cniVersion"] { entry[name] = file[name] }
            return entry
        }
    }
}
