import Encoding
import Simulation

/// What `FlagScanner` needs to know about a flag. Each program adds its own help and defaults.
package protocol FlagDefinition: Sendable {
    /// The long name, without dashes.
    var name: String { get }
    /// The letter of the short form.
    var shorthand: Character? { get }
    /// Which values the flag accepts.
    var syntax: FlagSyntax { get }
    /// The value that the flag gets if it is given without a value; nil if the flag requires a value.
    var valueIfBare: String? { get }
}

/// The form of a flag's value.
package enum FlagSyntax: Sendable {
    case text
    case bool
    /// A decimal number of 32 bits.
    case int32
    /// A number of 64 bits; `0x`, `0o` and `0b` choose the base.
    case int64
    /// A Go duration such as `1m30s`.
    case duration

    /// Go's message if `value` does not have this form.
    fileprivate func problem(with value: String) -> String? {
        var quoted: String { GoText.quoted(value) }
        switch self {
        case .text: return nil
        case .bool:
            return GoText.bool(value) == nil
                ? "strconv.ParseBool: parsing \(quoted): invalid syntax" : nil
        case .duration:
            return GoDuration.parse(value) == nil ? "time: invalid duration \(quoted)" : nil
        case .int32, .int64:
            if case .failure(let error) = GoText.integer(value, base: self == .int32 ? 10 : 0) {
                return error.text
            }
            return self == .int32 && Int32(value) == nil
                ? "strconv.ParseInt: parsing \(quoted): value out of range" : nil
        }
    }
}

/// Why a command line cannot be read.
package struct FlagError: Error {
    /// pflag's message.
    package var text: String
}

extension FlagDefinition {
    /// The flag as messages name it: `-o, --output` or `--watch`.
    package var displayName: String { shorthand.map { "-\($0), --\(name)" } ?? "--\(name)" }

    /// - Throws: If `value` does not have the flag's syntax.
    package func check(_ value: String) throws(FlagError) {
        guard let problem = syntax.problem(with: value) else { return }
        throw FlagError(
            text: "invalid argument \(GoText.quoted(value)) for \"\(displayName)\" flag: \(problem)"
        )
    }
}
