import API
import Drills
import Simulation

/// What names a lab in a class: its number, or the name of a drill or of an exam's task.
enum LabKey: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    case number(Int)
    case drill(String)

    /// Nil unless `word` is a number or a drill's name, so it is safe in a path.
    init?(_ word: String) {
        guard
            let key = Int(word).map(Self.number) ?? DrillName(word).map({ .drill($0.description) })
        else {
            return nil
        }
        self = key
    }

    /// From a session's message.
    init?(_ value: Value?) { self.init(value.int.map { String($0) } ?? value.string ?? "") }

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        self =
            try (try? container.decode(Int.self)).map(Self.number)
            ?? .drill(container.decode(String.self))
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .number(let number): try container.encode(number)
        case .drill(let name): try container.encode(name)
        }
    }

    /// For a page.
    var value: Value {
        if case .number(let number) = self { Value(count: number) } else { .string(description) }
    }

    /// The name of its files and folders.
    var fileName: String {
        if case .number(let number) = self { padded(number, 2) } else { description }
    }

    var description: String {
        switch self {
        case .number(let number): String(number)
        case .drill(let name): name
        }
    }
}
