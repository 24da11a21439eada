import Encoding
import GoCommandLine

/// One flag that a command understands.
struct Flag: FlagDefinition {
    enum Kind: Sendable {
        case bool
        case string
        case int
        /// Go's durations: `30s`, `1m30s`.
        case duration
        /// Comma-separated values. The flag may be repeated.
        case list
        /// One value for each occurrence of the flag.
        case array
        /// A flag whose value is optional and defaults to this text: `--dry-run`, `--cascade`.
        case optional(String)
    }

    /// What setting the flag does.
    enum Treatment: Sendable, Equatable {
        /// The command reads the flag and behaves as upstream does.
        case actedOn
        /// The flag is accepted and ignored, because it can have no effect in the simulation.
        case harmless(because: String)
        /// The flag is refused with advice, unless its value is upstream's default.
        case refused(because: String, unless: String?)
    }

    var name: String
    var shorthand: Character?
    var kind: Kind
    var treatment = Treatment.actedOn
    /// The warning that is printed when a deprecated flag is used.
    var deprecation: String?

    init(_ kind: Kind, _ name: String, _ shorthand: Character? = nil, deprecation: String? = nil) {
        self.kind = kind
        self.name = name
        self.shorthand = shorthand
        self.deprecation = deprecation
    }

    static func bool(_ name: String, _ shorthand: Character? = nil) -> Flag {
        Flag(.bool, name, shorthand)
    }
    static func string(_ name: String, _ shorthand: Character? = nil) -> Flag {
        Flag(.string, name, shorthand)
    }
    static func int(_ name: String, _ shorthand: Character? = nil) -> Flag {
        Flag(.int, name, shorthand)
    }
    static func list(_ name: String, _ shorthand: Character? = nil) -> Flag {
        Flag(.list, name, shorthand)
    }
    static func array(_ name: String, _ shorthand: Character? = nil) -> Flag {
        Flag(.array, name, shorthand)
    }
    static func duration(_ name: String) -> Flag { Flag(.duration, name) }
    static func optional(_ name: String, _ fallback: String) -> Flag {
        Flag(.optional(fallback), name)
    }

    /// This flag, accepted without any effect.
    func harmless(_ reason: String) -> Flag {
        var flag = self
        flag.treatment = .harmless(because: reason)
        return flag
    }

    /// Returns a copy that refuses every value except `standard`. For a boolean flag, `standard` defaults to false.
    func refused(_ reason: String, unless standard: String? = nil) -> Flag {
        var flag = self
        var standard = standard
        if standard == nil, case .bool = kind { standard = "false" }
        flag.treatment = .refused(because: reason, unless: standard)
        return flag
    }

    /// Why `text` is refused as a value of this flag; nil if it is not.
    func refusal(of text: String) -> String? {
        guard case .refused(let reason, let standard) = treatment else { return nil }
        var text = text
        if case .bool = kind, let truth = GoText.bool(text) { text = String(truth) }
        return text == standard ? nil : "--\(name) is not supported by Kubarium: \(reason)"
    }

    /// The flag's value if it is given without one; nil if a value is required.
    var valueIfBare: String? {
        switch kind {
        case .bool: "true"
        case .optional(let value): value
        default: nil
        }
    }

    var syntax: FlagSyntax {
        switch kind {
        case .bool: .bool
        case .int: .int32
        case .duration: .duration
        default: .text
        }
    }
}

/// The flags that every command understands.
enum GlobalFlags {
    static let all: [Flag] = [
        .string("kubeconfig"), .string("context"), .string("cluster"), .string("user"),
        .string("namespace", "n"), .string("server", "s"), .string("token"), .string("as"),
        .array("as-group"), .string("as-uid"), .array("as-user-extra"), .string("request-timeout"),
        .string("certificate-authority"), .string("client-certificate"), .string("client-key"),
        .bool("insecure-skip-tls-verify"), .string("tls-server-name"), .string("username"),
        .string("password"), .int("v", "v"), .bool("match-server-version"),
        .bool("warnings-as-errors"), .bool("help", "h"),
        .string("cache-dir").harmless("discovery is never cached"),
        .bool("disable-compression").harmless("answers are never compressed"),
        .duration("log-flush-frequency").harmless("nothing is held back"),
        .string("profile").refused("this kubectl cannot be profiled", unless: "none"),
        .string("profile-output").harmless("it only names the file of a profile"),
        .string("vmodule").refused("this kubectl has no log of its own; use -v=6 for requests"),
    ]
}
