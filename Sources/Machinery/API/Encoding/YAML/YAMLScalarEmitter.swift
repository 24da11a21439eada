import Encoding

/// Writes scalars. For each scalar, chooses a style, adds quotes and escapes, and folds long lines.
///
/// Upstream: go.yaml.in/yaml/v2 emitterc.go yaml_emitter_select_scalar_style
struct YAMLScalarEmitter {
    /// A line is folded at the first space beyond this column.
    private static let bestWidth = 80
    /// A longer key is written as an explicit key, after `? `.
    private static let simpleKeyMax = 128

    private(set) var output: [UInt8] = []
    private var column = 0
    /// Whether the next scalar needs a leading space, as it does after a dash or a colon.
    private var needsSpace = false

    // MARK: Lines

    mutating func newLine(indent: Int) {
        if column > 0 { lineBreak() }
        pad(to: indent)
        needsSpace = false
    }

    mutating func endLine() { if column > 0 { lineBreak() } }

    /// Writes an indicator such as `-` or `:`. A value that follows it needs a space.
    mutating func raw(_ text: String) {
        space()
        append(text)
        needsSpace = true
    }

    mutating func plain(_ text: String) {
        space()
        append(text)
    }

    private mutating func space() {
        if needsSpace { append(" ") }
        needsSpace = false
    }

    private mutating func append(_ text: String) {
        output.append(contentsOf: text.utf8)
        column += text.unicodeScalars.count
    }

    private mutating func append(_ scalar: Unicode.Scalar) {
        output.append(contentsOf: UTF8.encode(scalar) ?? .init())
        column += 1
    }

    private mutating func lineBreak() {
        output.append(0x0A)
        column = 0
    }

    private mutating func pad(to indent: Int) {
        guard column < indent else { return }
        output.append(contentsOf: repeatElement(0x20, count: indent - column))
        column = indent
    }

    private mutating func fold(indent: Int) {
        lineBreak()
        pad(to: indent)
    }

    // MARK: Scalars

    /// Writes `name:`. Returns false if the name is too long, and was written after `? ` instead.
    mutating func key(_ name: String, indent: Int) -> Bool {
        let isSimple =
            name.utf8.count <= Self.simpleKeyMax
            && !name.unicodeScalars.contains(where: YAMLScalarAnalysis.isBreak)
        if !isSimple { raw("?") }
        space()
        write(name, indent: indent + 2, isKey: isSimple)
        if isSimple {
            append(":")
            needsSpace = true
        }
        return isSimple
    }

    /// Writes a string value, and indents its continuation lines by `indent`.
    mutating func string(_ text: String, indent: Int) {
        space()
        write(text, indent: indent, isKey: false)
    }

    private mutating func write(_ text: String, indent: Int, isKey: Bool) {
        let analysis = YAMLScalarAnalysis(text)
        if analysis.hasLineBreaks {
            if analysis.allowsBlock, !isKey { return literal(text, indent: indent) }
            return doubleQuoted(text, indent: indent, folds: !isKey)
        }
        if YAMLResolver.needsQuotes(text) {
            doubleQuoted(text, indent: indent, folds: !isKey)
        } else if analysis.allowsPlain {
            words(text, indent: indent, folds: !isKey, isQuoted: false)
        } else if analysis.allowsSingleQuotes {
            append("'")
            words(text, indent: indent, folds: !isKey, isQuoted: true)
            append("'")
        } else {
            doubleQuoted(text, indent: indent, folds: !isKey)
        }
    }

    /// Writes the content of a plain or single-quoted scalar, and folds its lines at single spaces.
    private mutating func words(_ text: String, indent: Int, folds: Bool, isQuoted: Bool) {
        let scalars = Array(text.unicodeScalars)
        var afterSpace = false
        for (index, scalar) in scalars.enumerated() {
            if scalar == " " {
                let isInside = !isQuoted || (index > 0 && index < scalars.count - 1)
                let nextIsSpace = index + 1 < scalars.count && scalars[index + 1] == " "
                if folds, !afterSpace, column > Self.bestWidth, isInside, !nextIsSpace {
                    fold(indent: indent)
                } else {
                    append(scalar)
                }
                afterSpace = true
            } else {
                if isQuoted, scalar == "'" { append("'") }
                append(scalar)
                afterSpace = false
            }
        }
    }

    private mutating func doubleQuoted(_ text: String, indent: Int, folds: Bool) {
        append("\"")
        let scalars = Array(text.unicodeScalars)
        var afterSpace = false
        for (index, scalar) in scalars.enumerated() {
            if YAMLScalarAnalysis.needsEscape(scalar) {
                append(Self.escape(scalar))
                afterSpace = false
            } else if scalar == " " {
                let isInside = index > 0 && index < scalars.count - 1
                if folds, !afterSpace, column > Self.bestWidth, isInside {
                    fold(indent: indent)
                    if scalars[index + 1] == " " { append("\\") }
                } else {
                    append(scalar)
                }
                afterSpace = true
            } else {
                append(scalar)
                afterSpace = false
            }
        }
        append("\"")
    }

    private static func escape(_ scalar: Unicode.Scalar) -> String {
        switch scalar {
        case "\0": return "\\0"
        case "\u{07}": return "\\a"
        case "\u{08}": return "\\b"
        case "\t": return "\\t"
        case "\n": return "\\n"
        case "\u{0B}": return "\\v"
        case "\u{0C}": return "\\f"
        case "\r": return "\\r"
        case "\u{1B}": return "\\e"
        case "\"": return "\\\""
        case "\\": return "\\\\"
        case "\u{85}": return "\\N"
        case "\u{A0}": return "\\_"
        case "\u{2028}": return "\\L"
        case "\u{2029}": return "\\P"
        default:
            let (letter, width) =
                scalar.value < 0x100 ? ("x", 2) : scalar.value < 0x10000 ? ("u", 4) : ("U", 8)
            return "\\" + letter + Hex.text(scalar.value, width: width).uppercased()
        }
    }

    /// Writes a `|` block. The header has `-` if the text has no final newline, and `+` if it has several.
    private mutating func literal(_ text: String, indent: Int) {
        var hints = "|"
        let scalars = Array(text.unicodeScalars)
        if let first = scalars.first, first == " " || YAMLScalarAnalysis.isBreak(first) {
            hints += "2"
        }
        if let last = scalars.last, !YAMLScalarAnalysis.isBreak(last) {
            hints += "-"
        } else if scalars.count == 1
            || scalars.dropLast().last.map(YAMLScalarAnalysis.isBreak) == true
        {
            hints += "+"
        }
        append(hints)
        lineBreak()
        for scalar in scalars {
            if scalar == "\n" {
                lineBreak()
            } else {
                if column == 0 { pad(to: indent) }
                append(scalar)
            }
        }
    }
}
