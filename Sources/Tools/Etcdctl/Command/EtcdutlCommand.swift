import Encoding
package import Etcd
import GoCommandLine
package import Simulation

/// etcdutl 3.6: works on etcd's files while etcd is not running.
///
/// etcdctl 3.6 has `snapshot save` only; the commands that need no server have moved to etcdutl.
///
/// Upstream: etcd etcdutl/etcdutl/snapshot_command.go, defrag_command.go.
///
/// Differs: etcdutl has no `backup`, `hashkv` or `migrate`, which have no use here.
package enum EtcdutlCommand {
    /// Operations on etcd data directories.
    package protocol Directories: Sendable {
        /// Creates a data directory from a snapshot.
        ///
        /// - Throws: `.disk` with a message.
        func restore(_ snapshot: [UInt8], to directory: String) throws(EtcdError)
        /// - Throws: `.disk` with a message.
        func defragment(_ directory: String) throws(EtcdError)
    }

    private static let flags =
        [
            Flag("data-dir", .string, "", "Path to the output data directory"),
            Flag(
                "write-out", shorthand: "w", .string, "simple",
                "set the output format (fields, json, protobuf, simple, table)"),
            Flag("skip-hash-check", .bool, "false", "Ignore snapshot integrity hash value"),
            Flag("mark-compacted", .bool, "false", "Mark the latest revision as compacted"),
            Flag("help", shorthand: "h", .bool, "false", "help for etcdutl"),
        ] + (memberFlags + ["bump-revision"]).map { Flag($0, .string, "", "") }

    /// Flags that describe the new member. They are ignored: etcd reads its own flags at startup.
    private static let memberFlags = [
        "name", "initial-cluster", "initial-cluster-token", "initial-advertise-peer-urls",
    ]

    /// Runs etcdutl and returns the exit code. `arguments` excludes the program's name. `directories` is nil if no data
    /// directories are available.
    package static func run(
        arguments: [String], output: any ByteSink, error errorOutput: any ByteSink,
        files: any EtcdctlFiles,
        directories: (any Directories)? = nil
    ) async -> Int32 {
        do throws(Exit) {
            let text = try answer(arguments, files, directories)
            do { try await output.write(text) } catch { throw Exit(.brokenPipe, lines: "") }
            return 0
        } catch {
            // If standard error is closed, there is no way to report that.
            try? await errorOutput.write(error.text)
            return error.status
        }
    }

    private static func answer(
        _ arguments: [String], _ files: any EtcdctlFiles, _ directories: (any Directories)?
    ) throws(Exit) -> String {
        let parsed: ParsedFlags
        do { parsed = try ParsedFlags(arguments, flags: flags) } catch {
            throw Exit(.error, error.text)
        }
        let words = parsed.bool("help") ? [] : parsed.arguments
        switch words.prefix(2) {
        case ["version"]:
            return
                "etcdutl version: \(Defaults.version)\nAPI version: \(Defaults.version.prefix(3))\n"
        case ["snapshot", "status"]:
            guard words.count == 3 else {
                throw Exit(.badArguments, "snapshot status requires exactly one argument")
            }
            return try status(try read(words[2], files), parsed.string("write-out"))
        case ["snapshot", "restore"]:
            guard words.count == 3 else {
                throw Exit(.badArguments, "snapshot restore requires exactly one argument")
            }
            let directory = parsed.string("data-dir")
            let name = parsed.string("name")
            let bump = try revisionBump(parsed)
            let snapshot = try read(words[2], files)
            try with(directories, "snapshot restore") { directories throws(EtcdError) in
                try directories.restore(
                    bump > 0 ? try RevisionBump.apply(bump, to: snapshot) : snapshot,
                    to: directory.isEmpty ? (name.isEmpty ? "default" : name) + ".etcd" : directory)
            }
            return ""
        default: return try rest(words, parsed, directories)
        }
    }

    /// The value of `--bump-revision`, which requires `--mark-compacted`; 0 if neither flag is given.
    private static func revisionBump(_ parsed: ParsedFlags) throws(Exit) -> Int64 {
        let text = parsed.string("bump-revision")
        guard let amount = text.isEmpty ? 0 : Int64(text), amount >= 0 else {
            throw Exit(
                .error, "invalid argument \(GoText.quoted(text)) for \"--bump-revision\" flag")
        }
        guard (amount > 0) == parsed.bool("mark-compacted") else {
            throw Exit(.badArguments, "--mark-compacted required if --revision-bump > 0")
        }
        return amount
    }

    private static func rest(
        _ words: [String], _ parsed: ParsedFlags, _ directories: (any Directories)?
    ) throws(Exit) -> String {
        switch words.first {
        case "defrag" where words.count == 1:
            let directory = parsed.string("data-dir")
            if directory.isEmpty { throw Exit(.error, "required flag(s) \"data-dir\" not set") }
            try with(directories, "defrag") { directories throws(EtcdError) in
                try directories.defragment(directory)
            }
            return ""
        case nil:
            return "Usage:\n  etcdutl snapshot status <filename> [-w fields|json|simple|table]\n"
                + "  etcdutl snapshot restore <filename> --data-dir <directory>\n"
                + "  etcdutl defrag --data-dir <directory>\n"
        case let word?:
            throw Exit(
                .error, lines: "Error: unknown command \(GoText.quoted(word)) for \"etcdutl\"\n")
        }
    }

    private static func read(
        _ path: String, _ files: any EtcdctlFiles
    ) throws(Exit) -> [UInt8] {
        do { return try files.read(path) } catch {
            throw Exit(.error, "stat \(path): \(error.reason)")
        }
    }

    private static func with(
        _ directories: (any Directories)?, _ command: String,
        _ body: (any Directories) throws(EtcdError) -> Void
    ) throws(Exit) {
        guard let directories else {
            throw Exit(
                .error,
                "etcdutl \(command) is for real directories: use kubarium etcdutl for "
                    + "those of --data-dir")
        }
        do { try body(directories) } catch { throw Exit(.error, error.description) }
    }

    private static func status(_ file: [UInt8], _ format: String) throws(Exit) -> String {
        let status: SnapshotStatus
        do { status = try SnapshotStatus(of: file) } catch {
            throw Exit(.error, error.description)
        }
        let hash = Hex.text(UInt64(status.hash), width: 1)
        let size = humanBytes(status.totalSize)
        switch format {
        case "simple":
            return "\(hash), \(status.revision), \(status.totalKeys), \(size), \(status.version)\n"
        case "json":
            return jsonObject([
                ("hash", "\(status.hash)"), ("revision", "\(status.revision)"),
                ("totalKey", "\(status.totalKeys)"), ("totalSize", "\(status.totalSize)"),
                ("version", jsonString(status.version)),
            ]) + "\n"
        case "table":
            return table(
                header: ["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION"],
                rows: [
                    [hash, "\(status.revision)", "\(status.totalKeys)", size, status.version]
                ])
        case "fields":
            return "\"Hash\" : \(status.hash)\n\"Revision\" : \(status.revision)\n"
                + "\"Keys\" : \(status.totalKeys)\n\"Size\" : \(status.totalSize)\n"
                + "\"Version\" : \(GoText.quoted(status.version))\n"
        default: throw Exit(.badFeature, "unsupported output format")
        }
    }
}
