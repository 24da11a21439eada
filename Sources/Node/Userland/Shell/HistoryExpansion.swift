/// bash's `!!`, `!$`, `!12`, `!ls` and `^old^new`.
struct HistoryExpansion {
    let history: [String]
    /// The number of the next entry.
    let next: Int

    /// `line` with its references replaced.
    func expand(_ line: String) throws(ShellFailure) -> String {
        if let found = line.wholeMatch(of: /\^([^^]+)\^([^^]*)\^?(.*)/) {
            guard let last = history.last, last.contains(found.1) else {
                throw failure(":s\(line): substitution failed")
            }
            return last.replacing(found.1, with: found.2, maxReplacements: 1) + found.3
        }
        var rest = line[...]
        var result = ""
        var quote = Character?.none
        while let character = rest.popFirst() {
            if character == "#", quote == nil, result.last?.isWhitespace != false {
                return result + "#" + rest
            }
            let isPlain =
                quote == "'" || ["$", "${", "["].contains(where: result.hasSuffix)
                || " \t=(\"".contains(rest.first ?? " ")
            guard character == "!", !isPlain else {
                result.append(character)
                if character == "\\", quote != "'", let next = rest.popFirst() {
                    result.append(next)
                }
                if "'\"".contains(character), quote ?? character == character {
                    quote = quote == nil ? character : nil
                }
                continue
            }
            result += try reference(&rest)
        }
        return result
    }

    private func failure(_ message: String) -> ShellFailure {
        ShellFailure(message, status: 1, isFatal: false)
    }

    /// Consumes the reference after a `!`, and returns the text that it refers to.
    private func reference(_ rest: inout Substring) throws(ShellFailure) -> String {
        guard
            let found = rest.prefixMatch(
                of: /(!|-?\d+|\?[^?]+\??|[^\s:$^*;&|()<>"']*)(?::?([$^*])|:(\d+))?(:[a-z&])?/),
            !found.0.isEmpty
        else { return "!" }
        rest = rest[found.range.upperBound...]
        if let modifier = found.4 { throw .unsupported("the modifier \(modifier) after !") }
        let event = found.1.isEmpty || found.1 == "!" ? "-1" : found.1
        let numbered = Int32(event).map { history.count + Int($0) - ($0 < 0 ? 0 : next) }
        let index =
            numbered
            ?? history.lastIndex {
                event.hasPrefix("?") ? $0.contains(event.filter { $0 != "?" }) : $0.hasPrefix(event)
            }
        guard let index, history.indices.contains(index) else {
            throw failure("!\(found.1): event not found")
        }
        guard let designator = found.2 ?? found.3 else { return history[index] }
        let words = history[index].matches(
            of: /(?:'[^']*'|"(?:\\.|[^"])*"|\\.|[^\s|;&<>])+|[|;&<>]+/
        ).map(\.output)
        if designator == "*" { return words.dropFirst().joined(separator: " ") }
        guard
            let word = designator == "$" ? words.last : words.dropFirst(Int(designator) ?? 1).first
        else { throw failure("\(designator): bad word specifier") }
        return String(word)
    }
}
