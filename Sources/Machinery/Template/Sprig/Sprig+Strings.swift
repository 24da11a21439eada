import API
import Encoding

/// Functions on strings.
extension Sprig {
    static func words(_ values: [Datum]) throws -> [String] {
        try values.filter { !$0.isNil }.map { try $0.printed() }
    }

    private static func join(_ parts: [String], _ separator: String, _ call: Function.Arguments)
        throws -> String
    {
        try call.run.budget.charge(bytes: separator.utf8.count, times: parts.count)
        return parts.joined(separator: separator)
    }

    /// `text`, repeated as often as the first argument says.
    static func repeated(_ text: String, _ call: Function.Arguments) throws -> String {
        guard try call.int(0) >= 0 else { throw TemplateError("strings: negative Repeat count") }
        try call.run.budget.charge(bytes: text.utf8.count, times: call.int(0))
        return String(repeating: text, count: try call.int(0))
    }

    private static func split(_ text: String, at separator: String) -> [String] {
        separator.isEmpty
            ? text.unicodeScalars.map(String.init)
            : text.isEmpty ? [""] : text.parts(between: separator)
    }

    /// Trims by code points, because Swift treats CR LF as one `Character`.
    private static func trim(_ text: String, _ isCut: (Unicode.Scalar) -> Bool) -> String {
        String(
            String.UnicodeScalarView(
                text.unicodeScalars.drop(while: isCut).reversed().drop(while: isCut).reversed()))
    }

    private static func string(_ bytes: some Collection<UInt8>) -> String {
        String(decoding: bytes, as: UTF8.self)
    }

    mutating func addStrings() {
        all["toString"] = .text(1) { try $0[0].printed() }
        all["quote"] = .text(0, orMore: true) {
            try Self.words($0.values).map { GoText.quoted($0) }.joined(separator: " ")
        }
        all["squote"] = .text(0, orMore: true) {
            try Self.words($0.values).map { "'\($0)'" }.joined(separator: " ")
        }
        all["cat"] = .text(0, orMore: true) { try Self.words($0.values).joined(separator: " ") }
        all["nospace"] = .text(1) { try $0.text(0).filter { !$0.isWhitespace } }
        all["repeat"] = .text(2) { try Self.repeated($0.text(1), $0) }
        all["replace"] = .text(3) {
            try Self.join(
                $0.text(0).isEmpty
                    ? [""] + $0.text(2).map(String.init) + [""]
                    : Self.split($0.text(2), at: $0.text(0)), $0.text(1), $0)
        }
        for (name, start) in [("indent", ""), ("nindent", "\n")] {
            all[name] = .text(2) {
                let blanks = try Self.repeated(" ", $0)
                return try start + blanks
                    + Self.join(Self.split($0.text(1), at: "\n"), "\n" + blanks, $0)
            }
        }
        all["contains"] = Function(2) {
            .bool(try $0.text(1).parts(between: $0.text(0)).count > 1 || $0.text(0).isEmpty)
        }
        all["hasPrefix"] = Function(2) { .bool(try $0.text(1).utf8.starts(with: $0.text(0).utf8)) }
        all["hasSuffix"] = Function(2) {
            .bool(try $0.text(1).utf8.reversed().starts(with: $0.text(0).utf8.reversed()))
        }
        all["plural"] = .text(3) { try $0.text($0.int(2) == 1 ? 0 : 1) }
        all["trim"] = .text(1) { Self.trim(try $0.text(0), \.properties.isWhitespace) }
        all["trimAll"] = .text(2) {
            try Self.trim($0.text(1), Set($0.text(0).unicodeScalars).contains)
        }
        all["trimPrefix"] = .text(2) {
            let (start, text) = try ($0.text(0).utf8, $0.text(1).utf8)
            return Self.string(text.dropFirst(text.starts(with: start) ? start.count : 0))
        }
        all["trimSuffix"] = .text(2) {
            let (end, text) = try ($0.text(0).utf8, $0.text(1).utf8)
            return Self.string(
                text.dropLast(text.reversed().starts(with: end.reversed()) ? end.count : 0))
        }
        all["trunc"] = .text(2) {
            let (count, text) = try ($0.int(0), Array($0.text(1).utf8))
            return Self.string(
                count < 0 ? text.suffix(Int(clamping: count.magnitude)) : text.prefix(count))
        }
        all["substr"] = .text(3) {
            let (start, end, text) = try (max(0, $0.int(0)), $0.int(1), Array($0.text(2).utf8))
            guard start <= (end < 0 ? text.count : min(end, text.count)) else {
                throw TemplateError("runtime error: slice bounds out of range")
            }
            return Self.string(text.prefix(end < 0 ? .max : end).dropFirst(start))
        }
        all["join"] = .text(2) { try Self.join(Self.words($0[1].items ?? [$0[1]]), $0.text(0), $0) }
        all["splitList"] = Function(2) { Datum(texts: try Self.split($0.text(1), at: $0.text(0))) }
        for (name, count) in [("split", 2), ("splitn", 3)] {
            all[name] = Function(count) {
                var parts = try Self.split($0.text(count - 1), at: $0.text(0))
                let limit = count == 3 ? try $0.int(1) : -1
                if (0..<parts.count).contains(limit) {
                    parts =
                        limit == 0
                        ? []
                        : parts[..<(limit - 1)] + [
                            parts[(limit - 1)...].joined(separator: try $0.text(0))
                        ]
                }
                return Datum(members: parts.enumerated().map { ("_\($0)", .string($1)) })
            }
        }
    }

    /// Joins the lowercased words with `separator`: `fooBar baz` becomes `foo_bar_baz`.
    private static func lowerWords(_ text: String, separator: String) -> String {
        let letters = Array(text)
        return letters.indices.map { index in
            if " _-".contains(letters[index]) { return separator }
            let before = index > 0 ? letters[index - 1] : " "
            let endsAcronym =
                before.isUppercase && letters.dropFirst(index + 1).first?.isLowercase == true
            return
                (letters[index].isUppercase
                && (before.isLowercase || before.isNumber || endsAcronym) ? separator : "")
                + letters[index].lowercased()
        }.joined()
    }

    private static func wrap(_ text: String, width: Int, with mark: String, cutsWords: Bool)
        -> String
    {
        var rest = Array(text)[...]
        var lines = [String]()
        let width = max(1, width)
        while rest.count > width {
            if rest.first == " " { rest.removeFirst(); continue }
            guard
                let end = rest.prefix(width + 1).lastIndex(of: " ")
                    ?? (cutsWords ? rest.startIndex + width : rest.firstIndex(of: " "))
            else { break }
            lines.append(String(rest[..<end]))
            rest = rest[end...].dropFirst(rest[end] == " " ? 1 : 0)
        }
        return (lines + [String(rest)]).joined(separator: mark)
    }

    private static func abbreviate(_ text: String, from offset: Int, to width: Int) -> String {
        guard text.count > width else { return text }
        let offset = min(offset, text.count - (width - 3))
        if offset <= 4 { return text.prefix(width - 3) + "..." }
        return "..."
            + (offset + width - 3 < text.count
                ? abbreviate(String(text.dropFirst(offset)), from: 0, to: width - 3)
                : String(text.suffix(width - 3)))
    }

    mutating func addWords() {
        all["upper"] = .text(1) { try $0.text(0).uppercased() }
        all["lower"] = .text(1) { try $0.text(0).lowercased() }
        all["title"] = .text(1) {
            try zip(" " + $0.text(0), $0.text(0)).map {
                $0.isLetter || $0.isNumber || $0 == "_" ? String($1) : $1.uppercased()
            }.joined()
        }
        all["untitle"] = .text(1) {
            try zip(" " + $0.text(0), $0.text(0)).map {
                $0.isWhitespace ? $1.lowercased() : String($1)
            }.joined()
        }
        all["swapcase"] = .text(1) {
            try $0.text(0).map { $0.isUppercase ? $0.lowercased() : $0.uppercased() }.joined()
        }
        all["initials"] = .text(1) {
            String(try $0.text(0).split(whereSeparator: \.isWhitespace).compactMap(\.first))
        }
        all["snakecase"] = .text(1) { Self.lowerWords(try $0.text(0), separator: "_") }
        all["kebabcase"] = .text(1) { Self.lowerWords(try $0.text(0), separator: "-") }
        all["camelcase"] = .text(1) {
            try $0.text(0).split(whereSeparator: " _-".contains).map {
                $0.prefix(1).uppercased()
                    + ($0.contains(where: \.isLowercase)
                        ? String($0.dropFirst()) : $0.dropFirst().lowercased())
            }.joined()
        }
        all["abbrev"] = .text(2) {
            try $0.int(0) < 4 ? $0.text(1) : Self.abbreviate($0.text(1), from: 0, to: $0.int(0))
        }
        all["abbrevboth"] = .text(3) {
            try $0.int(1) < 4 || $0.int(0) > 0 && $0.int(1) < 7
                ? $0.text(2) : Self.abbreviate($0.text(2), from: $0.int(0), to: $0.int(1))
        }
        all["wrap"] = .text(2) {
            try Self.wrap($0.text(1), width: min($0.int(0), 1 << 30), with: "\n", cutsWords: false)
        }
        all["wrapWith"] = .text(3) {
            try $0.run.budget.charge(bytes: $0.text(1).utf8.count, times: $0.text(2).utf8.count)
            return try Self.wrap(
                $0.text(2), width: min($0.int(0), 1 << 30), with: $0.text(1), cutsWords: true)
        }
    }

    mutating func addPatterns() {
        all["regexMatch"] = Function(2) { .bool(try $0.pattern().matches($0.text(1))) }
        all["regexFind"] = .text(2) { try $0.pattern().finds(in: $0.text(1), limit: 1).first ?? "" }
        all["regexFindAll"] = Function(3) {
            Datum(
                texts: try $0.int(2) == 0
                    ? []
                    : $0.pattern().finds(in: $0.text(1), limit: $0.int(2) < 0 ? .max : $0.int(2)))
        }
        all["regexSplit"] = Function(3) {
            let (text, limit) = try ($0.text(1), $0.int(2))
            let matches = try $0.pattern().allMatches(in: text).filter {
                !$0.range.isEmpty
                    || (1..<max(1, text.unicodeScalars.count)).contains($0.range.lowerBound)
            }
            return Datum(
                texts: limit == 0
                    ? []
                    : LinearPattern.split(
                        text, at: Array(matches.prefix(limit < 0 ? .max : limit - 1))))
        }
        all["regexQuoteMeta"] = .text(1) {
            try $0.text(0).map { ("\\.+*?()|[]{}^$".contains($0) ? "\\" : "") + String($0) }
                .joined()
        }
        for (name, expands) in [("regexReplaceAll", true), ("regexReplaceAllLiteral", false)] {
            all[name] = .text(3) { call in
                let (text, new) = try (call.text(1), call.text(2))
                try call.run.budget.charge(bytes: new.utf8.count, times: text.utf8.count)
                return try call.pattern().replacing(in: text) { expands ? $0.expand(new) : new }
            }
        }
    }

    private static func cleaned(_ path: String) -> String {
        var parts: [Substring] = []
        for part in path.split(separator: "/") where part != "." {
            if part != ".." || !path.hasPrefix("/") && (parts.last ?? "..") == ".." {
                parts.append(part)
            } else {
                _ = parts.popLast()
            }
        }
        return path.hasPrefix("/")
            ? "/" + parts.joined(separator: "/")
            : parts.isEmpty ? "." : parts.joined(separator: "/")
    }

    mutating func addPaths() {
        all["base"] = .text(1) {
            try $0.text(0).split(separator: "/").last.map(String.init)
                ?? ($0.text(0).isEmpty ? "." : "/")
        }
        all["dir"] = .text(1) {
            Self.cleaned(String(try $0.text(0).reversed().drop { $0 != "/" }.reversed()))
        }
        all["clean"] = .text(1) { Self.cleaned(try $0.text(0)) }
        all["ext"] = .text(1) { try LinearPattern(#"\.[^./]*$"#).finds(in: $0.text(0)).first ?? "" }
        all["isAbs"] = Function(1) { .bool(try $0.text(0).hasPrefix("/")) }
        for name in ["Base", "Dir", "Clean", "Ext", "IsAbs"] {
            all["os" + name] = all[name.prefix(1).lowercased() + name.dropFirst()]
        }
        all["urlParse"] = Function(1) {
            let pattern = try LinearPattern(
                #"^(?:([A-Za-z][\w+.-]*):)?(?://(?:([^/@]*)@)?(([^/:?#]*)[^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$"#
            )
            let groups =
                pattern.allMatches(in: try $0.text(0), limit: 1).first?.groups.dropFirst().map {
                    $0 ?? ""
                } ?? []
            var parts = Dictionary(
                uniqueKeysWithValues: zip(
                    ["scheme", "userinfo", "host", "hostname", "path", "query", "fragment"], groups)
            )
            let isOpaque =
                parts["scheme"] != "" && parts["host"] == ""
                && parts["path"]?.hasPrefix("/") == false
            parts["opaque"] = isOpaque ? parts.updateValue("", forKey: "path") : ""
            return Datum(members: parts.map { ($0, .string($1)) })
        }
        all["urlJoin"] = .text(1) { call in
            let parts = try call.map(0).members
            func part(_ name: String, _ before: String = "", _ after: String = "") -> String {
                parts[name]?.text.flatMap { $0.isEmpty ? nil : before + $0 + after } ?? ""
            }
            let host = part("host", "//" + part("userinfo", "", "@"))
            let path = part("path", host.isEmpty || part("path").hasPrefix("/") ? "" : "/")
            return [
                part("scheme", "", ":"), part("opaque"), host, path, part("query", "?"),
                part("fragment", "#"),
            ].joined()
        }
    }
}
