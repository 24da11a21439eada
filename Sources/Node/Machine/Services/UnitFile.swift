import Encoding
import Simulation

/// A service's unit file with its drop-ins: what to run, and whether to restart it.
///
/// Source: systemd.service(5), systemd.exec(5).
/// Differs: of a unit file only `Description`, `ExecStart`, `Environment`, `EnvironmentFile`, `Restart` and `RestartSec`
/// act. Settings for order, logging and tuning are announced; a service with any other setting does not start.
package struct UnitFile: Sendable, Equatable {
    /// One file: the unit file or a drop-in.
    package struct Part: Sendable, Equatable {
        package let path: String
        package let text: String
    }

    /// The unit file, then its drop-ins in the order of their names.
    package let parts: [Part]
    /// The values of each setting, by name. An empty value clears the earlier values.
    private var settings: [String: [String]] = [:]
    /// The settings that Kubarium ignores, in the order in which they appear in the files.
    private var others: [Setting] = []

    private struct Setting: Sendable, Equatable {
        let key: String
        let value: String
    }

    /// The directories of unit files. A file in the first directory overrides a same-named file in the second.
    package static let directories = ["/etc/systemd/system", "/usr/lib/systemd/system"]

    /// Reads the service `name`; nil if it has no unit file.
    package init?(_ name: String, in files: FileSystem) {
        func part(_ name: String) -> Part? {
            Self.directories.lazy.compactMap { directory in
                files.text("\(directory)/\(name)").map {
                    Part(path: "\(directory)/\(name)", text: $0)
                }
            }.first
        }
        guard let main = part("\(name).service") else { return nil }
        let dropIns = Set(
            Self.directories.flatMap { (try? files.list("\($0)/\(name).service.d")) ?? [] })
        parts =
            [main]
            + dropIns.filter { $0.hasSuffix(".conf") }.sorted().compactMap {
                part("\(name).service.d/\($0)")
            }
        for part in parts { read(part.text) }
    }

    /// Like systemd, ignores a setting that is outside any section or in the wrong section.
    private mutating func read(_ text: String) {
        var section = ""
        for line in Self.joinedLines(text).map({ String($0).trimmed }) where !line.hasPrefix(";") {
            if line.hasPrefix("[") { section = line }
            guard !section.isEmpty, let (key, value) = Self.assignments(line).first else {
                continue
            }
            if !Self.serviceKeys.contains(key), key != "Description" {
                others.append(Setting(key: key, value: value))
            } else if section == (key == "Description" ? "[Unit]" : "[Service]") {
                settings[key] = value.isEmpty ? [] : settings[key, default: []] + [value]
            }
        }
    }

    /// The settings that have an effect under systemd, but not here.
    var unsimulated: [String] {
        others.map(\.key).filter { !["Documentation", "WantedBy"].contains($0) }
    }

    /// Why the service cannot be started; nil if it can.
    package var problem: String? {
        if let refused = others.first(where: { !Self.isHarmless($0.key, $0.value) }) {
            return "the setting \(refused.key) is not supported by Kubarium; remove it"
        }
        guard settings["ExecStart", default: []].count > 1 else { return nil }
        return others.contains(Setting(key: "Type", value: "oneshot"))
            ? "a second ExecStart is not supported by Kubarium; call one script"
            : "Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing."
    }

    private static let serviceKeys = [
        "ExecStart", "Environment", "EnvironmentFile", "Restart", "RestartSec",
    ]
    /// The name prefixes of the settings for ordering, logging and tuning.
    private static let harmlessPrefixes = [
        "After", "Alias", "Before", "Delegate", "Documentation", "ExecReload", "KillMode", "Limit",
        "OOMScoreAdjust", "RequiredBy", "Slice", "Standard", "StartLimit", "Syslog", "TasksMax",
        "Timeout", "Type", "WantedBy", "Wants",
    ]

    /// Whether the service may run although the setting is ignored.
    private static func isHarmless(_ key: String, _ value: String) -> Bool {
        switch key {
        case "User", "Group": value == "root"
        // A leading dash means that the command is allowed to fail.
        case "ExecStartPre", "ExecStartPost": value.hasPrefix("-")
        default:
            value.isEmpty || key.hasSuffix("Accounting")
                || harmlessPrefixes.contains { key.hasPrefix($0) }
        }
    }

    /// Whether a required `EnvironmentFile` is missing. A leading dash marks a file as optional.
    func lacksEnvironmentFile(in files: FileSystem) -> Bool {
        settings["EnvironmentFile", default: []].contains {
            !$0.hasPrefix("-") && !files.exists($0)
        }
    }

    /// What `systemctl status` calls the service.
    package var description: String { settings["Description"]?.last ?? Path.name(parts[0].path) }

    /// The delay before a restart after exit code `code`; nil if the service is not restarted.
    func restartDelay(after code: Int32) -> Duration? {
        let policy = settings["Restart"]?.last
        guard policy == "always" || policy == "on-failure" && code != 0 else { return nil }
        let delay = settings["RestartSec"]?.last.flatMap {
            GoDuration.parse($0) ?? GoDuration.parse($0 + "s")
        }
        return max(delay ?? .zero, .seconds(1))
    }

    /// The command line and its environment. Environment files are reread at each start of the service.
    func command(in files: FileSystem) -> (arguments: [String], environment: Environment) {
        var environment: Environment = ["PATH": SimulatedMachine.defaultPath]
        for (name, value) in settings["Environment", default: []].flatMap(Self.words).flatMap(
            Self.assignments)
        {
            environment[name] = value
        }
        for path in settings["EnvironmentFile", default: []] {
            for (name, value) in Self.assignments(files.text(String(path.drop { $0 == "-" })) ?? "")
            {
                environment[name] = Self.words(value).joined(separator: " ")
            }
        }
        let arguments = Self.words(settings["ExecStart"]?.last ?? "").flatMap { word in
            if word.hasPrefix("${"), word.hasSuffix("}") {
                return [environment[String(word.dropFirst(2).dropLast())] ?? ""]
            }
            return word.hasPrefix("$")
                ? Self.words(environment[String(word.dropFirst())] ?? "") : [word]
        }
        return (arguments, environment)
    }

    /// Splits `text` into lines, and joins a line that ends in a backslash with the next line.
    private static func joinedLines(_ text: String) -> [Substring] {
        var lines: [Substring] = []
        for line in TextFile.lines(text) {
            if let last = lines.last, last.hasSuffix("\\") {
                lines[lines.count - 1] = last.dropLast() + " " + line
            } else {
                lines.append(line)
            }
        }
        return lines
    }

    /// The `NAME=value` lines of a text.
    private static func assignments(_ text: String) -> [(String, String)] {
        joinedLines(text).compactMap { line in
            guard let sign = line.firstIndex(of: "="), !line.hasPrefix("#") else { return nil }
            return (
                String(line[..<sign].filter { !$0.isWhitespace }),
                String(line[sign...].dropFirst().drop(while: \.isWhitespace))
            )
        }
    }

    /// Splits at blanks outside of quotes, and removes the quotes.
    private static func words(_ text: String) -> [String] {
        var words = [""]
        var quote: Character?
        for character in text {
            if character == quote {
                quote = nil
            } else if quote == nil, character == "\"" || character == "'" {
                quote = character
            } else if quote == nil, character.isWhitespace {
                words.append("")
            } else {
                words[words.count - 1].append(character)
            }
        }
        return words.filter { !$0.isEmpty }
    }
}
