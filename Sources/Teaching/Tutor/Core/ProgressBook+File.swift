import FoundationEssentials
import Session

/// Reads and writes `progress.json`, which has the same format on every machine:
///
/// ```
/// {"kubarium": 1, "labs": {"03-downward-env": {"create": "done", "source": "shown"}},
///  "points": {"03-downward-env": 3}, "seen": {"03-downward-env": ["source"]},
///  "totals": {"03-downward-env": 15}, "understood": {"03-downward-env": ["divisor"]}}
/// ```
extension ProgressBook: Codable {
    /// The content of `progress.json`. A damaged entry in one of the optional fields is skipped.
    private struct File: Codable {
        typealias Names = Salvaged<[Salvaged<String>]>

        /// The version of the format.
        var kubarium = 1
        var labs: [String: [String: Mark]]
        var understood: [String: Names]?
        var mistaken: [String: Names]?
        var seen: [String: Names]?
        var points: [String: Salvaged<Int>]?
        var totals: [String: Salvaged<Int>]?
    }

    /// An error in a progress file, with a message for the user.
    package struct Damage: Error, Sendable, CustomStringConvertible {
        package var description: String

        package init(description: String) { self.description = description }

        /// Creates a message that names the JSON field at which a `JSONDecoder` threw `error`, as
        /// in `labs.03-downward-env is damaged`.
        package init(_ error: any Error) {
            let path: [any CodingKey] =
                switch error as? DecodingError {
                case .typeMismatch(_, let context)?, .valueNotFound(_, let context)?,
                    .keyNotFound(_, let context)?, .dataCorrupted(let context)?:
                    context.codingPath
                default: []
                }
            let member = path.map { $0.intValue.map(String.init) ?? $0.stringValue }
            description =
                member.isEmpty
                ? "this is not a progress file of Kubarium"
                : "\(member.joined(separator: ".")) is damaged"
        }
    }

    /// - Throws: If the text is not a progress file, or has an unknown version.
    package init(parsing text: String) throws(Damage) {
        do { self = try JSONDecoder().decode(Self.self, from: Data(text.utf8)) } catch {
            throw Damage(error)
        }
    }

    package var rendered: String { Self.json(self) }

    /// Encodes `value` in the style of all progress files: indented, and with sorted keys.
    package static func json(_ value: some Encodable) -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        // Ignore encoding errors. Only a floating-point number can fail to encode, and these files
        // have none.
        return String(decoding: (try? encoder.encode(value)) ?? Data(), as: UTF8.self)
    }

    package init(from decoder: any Decoder) throws {
        let file = try File(from: decoder)
        guard file.kubarium == 1 else {
            throw DecodingError.dataCorrupted(
                DecodingError.Context(codingPath: [], debugDescription: "unknown version"))
        }
        self.init()
        labs = file.labs.filter { !$0.value.isEmpty }
        func names(_ stored: File.Names) -> Set<String>? {
            stored.entry.map { Set($0.compactMap(\.entry)) }
        }
        understood = file.understood?.compactMapValues(names) ?? [:]
        mistaken = file.mistaken?.compactMapValues(names) ?? [:]
        seen = file.seen?.compactMapValues(names) ?? [:]
        func clamped(_ points: Int) -> Int { max(0, min(points, Session.Defaults.mostPoints)) }
        for (lab, points) in file.points ?? [:] {
            let total = file.totals?[lab]?.entry
            noteEarned(clamped(points.entry ?? 0), of: total.map(clamped), in: lab)
        }
    }

    package func encode(to encoder: any Encoder) throws {
        var file = File(labs: labs)
        func stored(_ names: Set<String>) -> File.Names {
            Salvaged(names.sorted().map { Salvaged($0) })
        }
        if !understood.isEmpty { file.understood = understood.mapValues(stored) }
        if !mistaken.isEmpty { file.mistaken = mistaken.mapValues(stored) }
        if !seen.isEmpty { file.seen = seen.mapValues(stored) }
        if !earned.isEmpty {
            file.points = earned.mapValues { Salvaged($0.points) }
            file.totals = earned.compactMapValues(\.total).mapValues { Salvaged($0) }
        }
        try file.encode(to: encoder)
    }
}
