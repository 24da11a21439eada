import Encoding
import Patterns

/// Searching and `:s`.
extension Vi {
    /// Compiles a pattern that is written in Vim's notation.
    func expression(_ pattern: String, ignoresCase: Bool? = nil) throws(Failure)
        -> RegularExpression
    {
        let classes: [Character: String] = [
            "a": "[A-Za-z]", "l": "[a-z]", "u": "[A-Z]", "x": "[0-9A-Fa-f]", "h": "[A-Za-z_]",
            "<": "\\b(?=\\w)", ">": "\\b(?<=\\w)", "=": "?",
        ]
        var ignoresCase =
            ignoresCase
            ?? (settings.ignoresCase
                && !(settings.hasSmartCase && pattern.contains(/(^|[^\\])[A-Z]/)))
        var rest = pattern[...]
        var source = ""
        var closing = ""
        var isVeryMagic = false
        while var sign = rest.popFirst() {
            let isEscaped = sign == "\\" && !rest.isEmpty
            if isEscaped { sign = rest.removeFirst() }
            let beginsBranch = source.isEmpty || ["(", "|"].contains(where: source.hasSuffix)
            switch sign {
            case "v" where isEscaped: isVeryMagic = true
            case "c" where isEscaped, "C" where isEscaped: ignoresCase = sign == "c"
            case "z" where isEscaped && rest.first == "s":
                source = source + "\\K"
                rest = rest.dropFirst()
            case "z" where isEscaped && rest.first == "e":
                source = source + "(?="
                closing = ")"
                rest = rest.dropFirst()
            case _
            where isEscaped
                && (sign.isLetter || sign.isNumber || sign == "_" || sign == "%" || sign == "@"):
                guard
                    let meant = classes[sign]
                        ?? ("sSdDwWtre123456789".contains(sign) ? "\\\(sign)" : nil)
                else { throw .unsupported("\\\(sign) in a pattern") }
                source += meant
            case "{" where isEscaped != isVeryMagic:
                let bounds = rest.prefix { $0 != "}" }
                rest = rest.dropFirst(bounds.count + 1)
                let counts = bounds.filter { $0.isNumber || $0 == "," }
                source += (counts.isEmpty ? "*" : "{\(counts)}") + (bounds.first == "-" ? "?" : "")
            case _ where isEscaped != isVeryMagic && "()|+?=<>".contains(sign):
                source += classes[sign] ?? String(sign)
            case "[" where !isEscaped && rest.dropFirst().contains("]"):
                let members = rest.prefixMatch(of: /\^?\]?(?:\[:\w+:\]|\\.|[^\]])*\]/)?.output ?? ""
                source = source + "[" + members
                rest = rest.dropFirst(members.count)
            case "." where !isEscaped, "*" where !isEscaped && !beginsBranch,
                "^" where !isEscaped && beginsBranch:
                source.append(sign)
            case "$"
            where !isEscaped
                && (rest.isEmpty || isVeryMagic || rest.hasPrefix("\\)") || rest.hasPrefix("\\|")):
                source += "$"
            default: source += RegularExpression.escaped(String(sign))
            }
        }
        do {
            return try RegularExpression(
                source + closing, syntax: .perl, flags: .init(ignoresCase: ignoresCase))
        } catch { throw .error("E383: Invalid search string: \(pattern)") }
    }

    /// The matches in a line, each with its groups as ranges of characters.
    func matches(_ expression: RegularExpression, in line: TextBuffer.Line) throws(Failure)
        -> [[Range<Int>?]]
    {
        let bytes = Array(String(line).utf8)
        guard let found = try? expression.matches(in: bytes) else {
            throw .error("E363: Pattern uses more memory than 'maxmempattern'")
        }
        if found.isEmpty { return [] }
        let columns =
            line.enumerated().flatMap { repeatElement($0, count: $1.utf8.count) } + [line.count]
        return found.map {
            $0.groups.map { $0.map { columns[$0.lowerBound]..<columns[$0.upperBound] } }
        }
    }

    /// Stores `pattern` as the last search and returns it. An empty pattern means the previous one.
    func remember(_ pattern: String, isForward: Bool? = nil) throws(Failure) -> String {
        guard let pattern = pattern.isEmpty ? lastSearch?.pattern : pattern else {
            throw .error("E35: No previous regular expression")
        }
        lastSearch = (pattern, isForward ?? lastSearch?.isForward ?? true)
        showsMatches = true
        return pattern
    }

    /// The target of `/`, `?`, `n`, `N`, `*` or `#`.
    func search(_ key: String, _ count: Int, _ keys: inout KeyQueue) throws(Failure) -> Position {
        var place = cursor
        if key == "/" || key == "?" {
            var typed = try Self.typedPattern(&keys)[...]
            _ = try remember(Self.delimited(&typed, by: Character(key)), isForward: key == "/")
            guard typed.isEmpty else { throw .unsupported("An offset after a pattern") }
        } else if key == "*" || key == "#" {
            let words = try matches(expression("\\w\\+"), in: line).compactMap { $0[0] }
            guard let word = words.first(where: { $0.upperBound > cursor.column }) else {
                throw .error("E348: No string under cursor")
            }
            _ = try remember("\\<\(String(line[word]))\\>", isForward: key == "*")
            place.column = word.lowerBound
        }
        let pattern = try remember("")
        for _ in 0..<count {
            place = try next(
                pattern, from: place, isForward: (lastSearch?.isForward == true) != (key == "N"))
        }
        return place
    }

    /// Reads the keys up to Enter. Esc, or Backspace on an empty line, cancels.
    static func typedPattern(_ keys: inout KeyQueue) throws(Failure) -> String {
        var text = ""
        while true {
            switch try keys.next() {
            case .enter: return text
            case .escape, .control("c"): throw .impossible
            case .backspace: if text.popLast() == nil { throw .impossible }
            case .tab: text += "\t"
            case let key: text += key.character.map(String.init) ?? ""
            }
        }
    }

    func next(_ pattern: String, from start: Position, isForward: Bool) throws(Failure) -> Position
    {
        let expression = try expression(pattern)
        for offset in 0...lines.count {
            let unwrapped = start.row + (isForward ? offset : -offset)
            guard settings.wrapsSearch || lines.indices.contains(unwrapped) else { break }
            let row = (unwrapped + lines.count) % lines.count
            let places = try matches(expression, in: lines[row]).compactMap { $0[0] }.map {
                Position(row, $0.lowerBound)
            }
            let ahead = places.filter {
                offset > 0
                    || (isForward
                        ? min($0.column, lines[row].count - 1) > start.column : $0 < start)
            }
            guard let found = isForward ? ahead.first : ahead.last else { continue }
            if row != unwrapped {
                message =
                    isForward
                    ? "search hit BOTTOM, continuing at TOP"
                    : "search hit TOP, continuing at BOTTOM"
            }
            return found
        }
        throw .error("E486: Pattern not found: \(pattern)")
    }

    /// Removes and returns the text up to the next unescaped `delimiter`.
    static func delimited(_ rest: inout Substring, by delimiter: Character) -> String {
        var text = ""
        while let sign = rest.popFirst(), sign != delimiter {
            text +=
                sign != "\\" || rest.isEmpty
                ? String(sign)
                : rest.first == delimiter ? String(rest.removeFirst()) : "\\\(rest.removeFirst())"
        }
        return text
    }

    /// Runs `:s`. `argument` is the text after the command's name.
    func substitute(_ rows: Range<Int>, _ argument: Substring) throws(Failure) {
        var rest = argument
        if let delimiter = rest.first, !delimiter.isLetter {
            rest.removeFirst()
            lastSubstitution = (
                try remember(Self.delimited(&rest, by: delimiter)),
                Self.delimited(&rest, by: delimiter)
            )
        }
        guard let (pattern, replacement) = lastSubstitution else {
            throw .error("E35: No previous regular expression")
        }
        if let flag = rest.first(where: { !"giIen ".contains($0) }) {
            throw "cp#lr&".contains(flag) || flag.isNumber
                ? .unsupported("The flag \(flag) of :s")
                : .error("E488: Trailing characters: \(rest)")
        }
        let expression = try expression(
            pattern, ignoresCase: rest.contains("i") ? true : rest.contains("I") ? false : nil)
        var count = 0
        var changed = 0
        var added = 0
        for old in rows {
            let row = old + added
            let line = lines[old + added]
            let found = try matches(expression, in: line).prefix(rest.contains("g") ? .max : 1)
            count += found.count
            changed = changed + min(1, found.count)
            if found.isEmpty || rest.contains("n") { continue }
            guard found.count * replacement.count <= Self.lineLengthMax else {
                throw .unsupported("a text of this size")
            }
            var text = TextBuffer.Line()
            var end = 0
            for groups in found {
                text +=
                    try line[end..<max(end, groups[0]?.lowerBound ?? 0)]
                    + Self.expand(replacement, groups.map { $0.map { String(line[$0]) } ?? "" })
                end = groups[0]?.upperBound ?? end
            }
            let new = (text + line[end...]).split(
                separator: "\n" as Character, omittingEmptySubsequences: false
            ).map(Array.init)
            cursor = Position(row, 0)
            try replace(rows: row..<row + 1, with: new)
            added = added + new.count - 1
            cursor = firstNonBlank(row + new.count - 1)
        }
        guard count > 0 || rest.contains("e") || globalRows != nil else {
            throw .error("E486: Pattern not found: \(pattern)")
        }
        if count > 2 || rest.contains("n") {
            message =
                "\(count) \(rest.contains("n") ? "matches" : "substitutions") on \(changed) line\(changed == 1 ? "" : "s")"
        }
    }

    private static func expand(_ replacement: String, _ groups: [String]) throws(Failure)
        -> TextBuffer.Line
    {
        var rest = replacement[...]
        var text = ""
        var (lasting, once): (Character?, Character?)
        while let sign = rest.popFirst() {
            var piece = sign == "&" ? groups[0] : String(sign)
            if sign == "\\", let next = rest.popFirst() {
                if next == "=" || next == "n" {
                    throw .unsupported("\\\(next) in a replacement (a new line is \\r)")
                }
                if "ULEe".contains(next) {
                    lasting = next
                } else if "ul".contains(next) {
                    once = next
                }
                piece =
                    next.wholeNumberValue.map { $0 < groups.count ? groups[$0] : "" }
                    ?? ("ULEeul".contains(next)
                        ? "" : next == "r" ? "\n" : next == "t" ? "\t" : String(next))
            }
            piece =
                lasting == "U" ? piece.uppercased() : lasting == "L" ? piece.lowercased() : piece
            if !piece.isEmpty, let change = once.take() {
                piece =
                    (change == "u" ? piece.prefix(1).uppercased() : piece.prefix(1).lowercased())
                    + piece.dropFirst()
            }
            text += piece
        }
        return Array(text)
    }
}
