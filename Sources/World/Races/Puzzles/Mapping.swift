import API
import Phrases

/// A YAML mapping in a puzzle's file. Its errors name the place of the mistake.
struct Mapping {
    private let members: Object
    /// The path of this mapping from the top of the file, such as `rules[1].`.
    private let place: String
    /// The jq functions that each expression may call.
    var definitions = ""

    /// - Parameter keys: The keys that the mapping may have; nil if the author chooses the keys.
    init(_ value: Value, at path: String, keys: [String]?) throws(PuzzleError) {
        guard let members = value.object else {
            throw PuzzleError(Phrase("\(path.isEmpty ? "a puzzle" : path) must be a mapping"))
        }
        self.members = members
        place = path.isEmpty ? "" : path + "."
        if let keys, let unknown = members.names.first(where: { !keys.contains($0) }) {
            throw mistake(unknown, "is unknown; the keys are \(keys.joined(separator: ", "))")
        }
    }

    var keys: [String] { members.names }

    func has(_ key: String) -> Bool { members[key] != nil }

    func mistake(_ key: String, _ problem: String) -> PuzzleError {
        PuzzleError(Phrase("\(place)\(key) \(problem)"))
    }

    func optionalText(_ key: String) throws(PuzzleError) -> String? {
        has(key) ? try text(key) : nil
    }

    func text(_ key: String) throws(PuzzleError) -> String {
        guard let value = members[key] else { throw mistake(key, "is missing") }
        guard let text = value.string else { throw mistake(key, "must be a text; quote it") }
        return text
    }

    func texts(_ key: String) throws(PuzzleError) -> [String] {
        try list(key).map { item throws(PuzzleError) in
            guard let text = item.string else {
                throw mistake(key, "must be a list of texts; quote a line that has `: ` in it")
            }
            return text
        }
    }

    /// Reads one text for both languages, or a mapping with `en` and `zh`.
    func phrase(_ key: String) throws(PuzzleError) -> Phrase {
        guard let value = members[key], value.object != nil else { return Phrase(try text(key)) }
        let texts = try Mapping(value, at: place + key, keys: ["en", "zh"])
        return Phrase(try texts.text("en"), try texts.text("zh"))
    }

    func phrases(_ key: String) throws(PuzzleError) -> [Phrase] {
        try items(key).map { item throws(PuzzleError) in try item.phrase(key) }
    }

    /// Reads one jq program, or a list of them.
    func expressions(_ key: String) throws(PuzzleError) -> [Rule.Expression] {
        try items(key).map { item throws(PuzzleError) in try item.expression(key, knowing: []) }
    }

    /// Returns one single-item mapping for each item of the list `key`. A single value is treated as a one-item list.
    private func items(_ key: String) throws(PuzzleError) -> [Mapping] {
        let values = members[key].map { $0.array ?? [$0] } ?? []
        return try values.map { value throws(PuzzleError) in
            try child(.object(Object([(key, value)])), at: String(place.dropLast()), keys: nil)
        }
    }

    private func child(_ value: Value, at path: String, keys: [String]?) throws(PuzzleError)
        -> Mapping
    {
        var child = try Mapping(value, at: path, keys: keys)
        child.definitions = definitions
        return child
    }

    func command(_ key: String) throws(PuzzleError) -> String {
        guard case .command(let command) = Puzzle.Choice(try text(key)), !command.contains("\n")
        else { throw mistake(key, "must be one line, and not an actor's move") }
        return command
    }

    /// Reads a jq program, which may use `facts` as variables.
    func expression(_ key: String, knowing facts: [String]) throws(PuzzleError) -> Rule.Expression {
        let source = try text(key)
        do {
            return try Rule.Expression(key, source, definitions: definitions, variables: facts)
        } catch {
            throw mistake(key, "is not valid jq: \(error)")
        }
    }

    func flag(_ key: String) throws(PuzzleError) -> Bool {
        guard let value = members[key] else { return false }
        guard let flag = value.bool else { throw mistake(key, "must be true or false") }
        return flag
    }

    func count(_ key: String, atLeast least: Int = 0) throws(PuzzleError) -> Int? {
        guard let value = members[key] else { return nil }
        guard let count = value.int, count >= least else {
            throw mistake(key, "must be a whole number, at least \(least)")
        }
        return count
    }

    func mapping(_ key: String) throws(PuzzleError) -> Mapping? {
        guard let value = members[key] else { return nil }
        return try child(value, at: place + key, keys: nil)
    }

    func mappings(_ key: String, keys: [String]) throws(PuzzleError) -> [Mapping] {
        try list(key).enumerated().map { entry throws(PuzzleError) in
            try child(entry.element, at: "\(place)\(key)[\(entry.offset)]", keys: keys)
        }
    }

    func list(_ key: String) throws(PuzzleError) -> [Value] {
        guard let value = members[key] else { return [] }
        guard let items = value.array else { throw mistake(key, "must be a list") }
        return items
    }
}
