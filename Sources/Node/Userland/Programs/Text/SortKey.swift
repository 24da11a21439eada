/// Defines what `sort` compares and how. It holds one `-k` option, or the flags that apply to the whole line.
struct SortKey {
    /// The value of this key for one line. It is computed once per line.
    struct Value {
        var numbers: (Double, Double) = (0, 0)
        var bytes: [UInt8] = []
    }

    static let letters = "bdfghMnrV"

    private var flags: Set<Character>
    private var start = (field: 1, character: 1)
    private var end: (field: Int, character: Int)?

    var isReversed: Bool { flags.contains("r") }

    /// A key that compares the whole line.
    init(flags: Set<Character>) { self.flags = flags }

    /// Parses `2`, `2,3n` or `1.3,1.5r`. A key without flags inherits the flags of `global`.
    init(_ word: String, global: SortKey) throws(AppletFailure) {
        flags = Set(word.filter(\.isLetter))
        let places = word.filter { !$0.isLetter }.split(separator: ",").map {
            $0.split(separator: ".").map { Int(Int32($0) ?? -1) } + [0]
        }
        guard (1...2).contains(places.count), places.allSatisfy({ $0[0] > 0 && $0[1] >= 0 }) else {
            throw AppletFailure("bad field specification '\(word)'", status: 2)
        }
        if let other = flags.subtracting(Self.letters).min() {
            throw .unsupported("the flag \(other) of a key")
        }
        start = (places[0][0], max(1, places[0][1]))
        end = places.dropFirst().first.map { ($0[0], $0[1]) }
        if flags.isEmpty { flags = global.flags }
    }

    func value(of line: ArraySlice<UInt8>, separator: UInt8?) -> Value {
        let part = part(line, separator)
        let word = part.drop(while: \.isBlank)
        if flags.contains("M") {
            let months = "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(separator: " ")
            return Value(
                numbers: (
                    Double(months.firstIndex(of: text(word.prefix(3).map(\.uppered))[...]) ?? -1), 0
                ))
        }
        if flags.contains("g") {
            return Value(
                numbers: (
                    text(word).prefixMatch(of: /[-+]?[0-9.]+(?:[eE][-+]?[0-9]+)?/).flatMap {
                        Double($0.0)
                    } ?? -.infinity, 0
                ))
        }
        guard flags.contains("n") || flags.contains("h") else {
            let kept =
                flags.contains("d") ? part.filter { $0.isAlphanumeric || $0.isBlank } : Array(part)
            return Value(bytes: flags.contains("f") ? kept.map(\.uppered) : kept)
        }
        var points = 0
        let sign = word.prefix(word.first == UInt8(ascii: "-") ? 1 : 0)
        let digits = word.dropFirst(sign.count).prefix {
            if $0 == UInt8(ascii: ".") { points += 1 }
            return $0.isDigit || $0 == UInt8(ascii: ".") && points < 2
        }
        let number = Double(text(sign + digits)) ?? 0
        // -h looks at the unit first: 1G comes after 2000M.
        let unit =
            flags.contains("h") && number != 0
            ? word[digits.endIndex...].first.flatMap {
                "KMGTPE".bytes.firstIndex(of: $0 == 107 ? 75 : $0)
            } : nil
        return Value(numbers: (unit.map { Double($0 + 1) * (number < 0 ? -1 : 1) } ?? 0, number))
    }

    /// Returns a negative number if `left` comes first, and a positive number if `right` comes first.
    func order(_ left: Value, _ right: Value) -> Int {
        var result = left.numbers < right.numbers ? -1 : left.numbers > right.numbers ? 1 : 0
        if result == 0, left.bytes != right.bytes {
            result =
                flags.contains("V")
                ? Self.versionOrder(left.bytes[...], right.bytes[...])
                : left.bytes.lexicographicallyPrecedes(right.bytes) ? -1 : 1
        }
        return isReversed ? -result : result
    }

    /// The part of a line that this key compares. Without a separator, a field includes its leading blanks.
    private func part(_ line: ArraySlice<UInt8>, _ separator: UInt8?) -> ArraySlice<UInt8> {
        func skipField(_ rest: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
            separator == nil
                ? rest.drop(while: \.isBlank).drop { !$0.isBlank } : rest.drop { $0 != separator }
        }
        func from(field: Int) -> ArraySlice<UInt8> {
            var rest = line
            for _ in 0..<min(field - 1, line.count) {
                rest = skipField(rest).dropFirst(separator == nil ? 0 : 1)
            }
            return flags.contains("b") ? rest.drop(while: \.isBlank) : rest
        }
        let first = from(field: start.field).dropFirst(start.character - 1).startIndex
        let last =
            end.map {
                $0.character == 0
                    ? skipField(from(field: $0.field)).startIndex
                    : from(field: $0.field).dropFirst($0.character).startIndex
            } ?? line.endIndex
        return line[first..<max(first, last)]
    }

    /// Compares versions. Digits compare as numbers (`1.9` < `1.10`); `~` sorts first, then letters, then the rest.
    static func versionOrder(_ left: ArraySlice<UInt8>, _ right: ArraySlice<UInt8>) -> Int {
        func ranks(_ bytes: ArraySlice<UInt8>) -> [Int] {
            var rest = bytes
            var ranks = [Int]()
            repeat {
                let signs = rest.prefix { !$0.isDigit }
                let digits = rest[signs.endIndex...].prefix(while: \.isDigit)
                ranks +=
                    signs.map { $0 == UInt8(ascii: "~") ? -1 : Int($0) + ($0.isLetter ? 0 : 256) }
                    + [0, digits.isEmpty ? 0 : Int(text(digits)) ?? .max]
                rest = rest[digits.endIndex...]
            } while !rest.isEmpty
            return ranks + [0]
        }
        let first = ranks(left)
        let second = ranks(right)
        return first == second ? 0 : first.lexicographicallyPrecedes(second) ? -1 : 1
    }
}
