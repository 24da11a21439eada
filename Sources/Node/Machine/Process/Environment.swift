import Encoding

/// The environment of a process: variables in the order in which they were set, as `env` shows.
///
/// Setting a variable again keeps its place, as `setenv` does.
package struct Environment: Hashable, Sendable {
    package typealias Variable = (name: String, value: String)

    private var entries: [Entry] = []
    /// An index by name, used only if there are more than `walkedMax` variables. A container has seven variables for
    /// each Service in its namespace.
    private var positions = NameTable<Int>()
    private static let walkedMax = 64
    private struct Entry: Hashable, Sendable {
        var name: String
        var value: String
    }

    package init() {}

    package init(_ variables: [(String, String)]) {
        for (name, value) in variables { self[name] = value }
    }

    /// The variables of `dictionary` in the order of their names.
    package init(sorting dictionary: [String: String]) {
        self.init(dictionary.sorted { $0.key < $1.key }.map { ($0.key, $0.value) })
    }

    /// The value of `name`; assigning nil removes the variable.
    package subscript(name: String) -> String? {
        get { position(of: name).map { entries[$0].value } }
        set {
            if let index = position(of: name) {
                if let newValue {
                    entries[index].value = newValue
                } else {
                    entries.remove(at: index)
                    positions = NameTable()
                }
            } else if let newValue {
                entries.append(Entry(name: name, value: newValue))
            }
            guard entries.count > Self.walkedMax else { return }
            for index in positions.count..<entries.count { positions[entries[index].name] = index }
        }
    }

    private func position(of name: String) -> Int? {
        guard positions.isEmpty else { return positions[name] }
        return name.position(in: entries.indices) { entries[$0].name }
    }

    package static func == (left: Environment, right: Environment) -> Bool {
        left.entries == right.entries
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(entries) }

    /// The value of `name`, or `fallback` if it is not set.
    package subscript(name: String, default fallback: String) -> String { self[name] ?? fallback }

    package var names: [String] { entries.map(\.name) }
    package var variables: [Variable] { entries.map { ($0.name, $0.value) } }
    package var isEmpty: Bool { entries.isEmpty }

    /// Sets all variables of `other`, in the order that they have in `other`.
    package mutating func merge(_ other: Environment) {
        for entry in other.entries { self[entry.name] = entry.value }
    }
}

extension Environment: ExpressibleByDictionaryLiteral {
    package init(dictionaryLiteral variables: (String, String)...) { self.init(variables) }
}

extension Environment: Sequence {
    package func makeIterator() -> AnyIterator<Variable> {
        var rest = entries.makeIterator()
        return AnyIterator { rest.next().map { ($0.name, $0.value) } }
    }
}
