/// Header fields in the order in which they were sent. Names are case-insensitive.
package struct HTTPHeaders: Sendable {
    package private(set) var fields: [(name: String, value: String)] = []

    package init(_ fields: [(String, String)] = []) {
        self.fields = fields.map { (name: $0.0, value: $0.1) }
    }

    /// The first value of `name`. Assigning replaces all values of that name, and assigning nil removes them.
    package subscript(name: String) -> String? {
        get {
            for index in fields.indices where Self.areSame(fields[index].name, name) {
                return fields[index].value
            }
            return nil
        }
        set {
            guard let place = fields.firstIndex(where: { Self.areSame($0.name, name) }) else {
                if let newValue { append(name, newValue) }
                return
            }
            fields.removeAll { Self.areSame($0.name, name) }
            if let newValue { fields.insert((name, newValue), at: place) }
        }
    }

    package mutating func append(_ name: String, _ value: String) {
        if fields.isEmpty { fields.reserveCapacity(4) }
        fields.append((name, value))
    }

    package func all(_ name: String) -> [String] {
        fields.filter { Self.areSame($0.name, name) }.map(\.value)
    }

    /// Names are ASCII (RFC 9110), so this compares bytes and allocates no strings.
    private static func areSame(_ left: String, _ right: String) -> Bool {
        guard left.utf8.count == right.utf8.count else { return false }
        if left.hasSameBytes(as: right) { return true }
        for (first, second) in zip(left.utf8, right.utf8) where first != second {
            let isLetter = 0x61...0x7a ~= first | 0x20
            guard isLetter, first | 0x20 == second | 0x20 else { return false }
        }
        return true
    }
}
