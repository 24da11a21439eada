import Labs
import API
import Drills
import Simulation

/// Identifies a lab in a class. A built-in lab has a number. A course's lab, a drill or an exam task has a name.
enum LabKey: Hashable, Comparable, Sendable, Codable, CustomStringConvertible,
    ExpressibleByIntegerLiteral
{
    case number(Int)
    case name(String)

    /// Returns nil unless `word` is a number or a valid lab name, so a key is always safe to use in a path.
    init?(_ word: String) {
        let name = DrillName(word)?.description ?? (Course.isLabName(word) ? word : nil)
        guard let key = Int(word).map(Self.number) ?? name.map(Self.name) else { return nil }
        self = key
    }

    init(integerLiteral number: Int) { self = .number(number) }

    /// Reads the key from a JSON value in a session's message.
    init?(_ value: Value?) { self.init(value.int.map { String($0) } ?? value.string ?? "") }

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        self =
            try (try? container.decode(Int.self)).map(Self.number)
            ?? .name(container.decode(String.self))
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .number(let number): try container.encode(number)
        case .name(let name): try container.encode(name)
        }
    }

    /// The key as a JSON value for a web page.
    var value: Value {
        if case .number(let number) = self { Value(count: number) } else { .string(description) }
    }

    /// The name used for the lab's files and folders.
    var fileName: String {
        if case .number(let number) = self { padded(number, 2) } else { description }
    }

    var description: String {
        switch self {
        case .number(let number): String(number)
        case .name(let name): name
        }
    }
}
