import Encoding
import Machine
import Userland

/// The options of `mysqld` or `postgres`, from their configuration files and their command line.
///
/// Differs: of an SQL server's options, only `--port`, `--datadir`, a bind address on loopback and MySQL's
/// `read_only` act. With another restriction the server does not start; options that tune it have no effect.
struct SQLServerOptions {
    /// The unsupported options that control who may connect or write.
    private static let lackingSwitches = [
        "skip_networking", "skip_grant_tables", "require_secure_transport", "hba_file",
        "default_transaction_read_only",
    ]
    /// The smallest accepted value of `max_connections`. The server does not enforce the connection limit, because
    /// someone who tests by hand never opens this many connections.
    private static let fewestConnections = 20

    /// The options by name, with `-` replaced by `_`. An option without a value has the value `on`.
    private var values: [String: String] = [:]

    init(_ dialect: SQLDialect, _ process: Process) {
        let arguments = zip(process.arguments, process.arguments.dropFirst()).compactMap {
            previous, word -> String? in
            if previous == "-c" { return word }
            return word.hasPrefix("--") ? String(word.dropFirst(2)) : nil
        }
        for argument in arguments { read(argument) }
        let folder = "/etc/mysql/conf.d/"
        let added = ((try? process.files.list(folder)) ?? []).filter { $0.hasSuffix(".cnf") }
        let paths =
            dialect == .mySQL
            ? ["/etc/my.cnf", "/etc/mysql/my.cnf"] + added.map { folder + $0 }
            : [values["config_file"]].compactMap(\.self)
        for path in paths { read(file: process.files.text(path) ?? "") }
        // Read the command line again, because it overrides the configuration files.
        for argument in arguments { read(argument) }
    }

    subscript(name: String) -> String? { values[name] }

    func isOn(_ name: String) -> Bool {
        values[name].map { !["0", "off", "false"].contains($0.lowercased()) } ?? false
    }

    /// The first option that requests an unsupported restriction.
    var lackingRestriction: String? {
        if let limit = Int(values["max_connections"] ?? ""), limit < Self.fewestConnections {
            return "max_connections below \(Self.fewestConnections)"
        }
        return Self.lackingSwitches.first(where: isOn)
    }

    /// Reads a configuration file. Skips MySQL's client sections, such as `[client]`.
    private mutating func read(file text: String) {
        var isForServer = true
        for whole in TextFile.lines(text) {
            let line = String(whole.prefix { $0 != "#" }).trimmed
            if line.hasPrefix("[") {
                isForServer = ["[mysqld]", "[mariadb]", "[mariadbd]", "[server]"].contains(line)
            } else if isForServer {
                read(line)
            }
        }
    }

    /// Reads `NAME=VALUE`, or the name of a switch.
    private mutating func read(_ option: String) {
        let (name, value) = option.splitOnce("=") ?? (option, "on")
        let key = name.trimmed.replacing("-", with: "_")
        values[key] = value.trimmed.filter { !"'\"".contains($0) }
    }
}
