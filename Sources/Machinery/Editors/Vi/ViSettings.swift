/// What `:set` changes.
struct ViSettings {
    var showsNumbers = false, showsRelativeNumbers = false, showsInvisible = false,
        showsRuler = true, showsMode = true
    var marksColumn = false, marksLine = false, marksMatches = false
    var expandsTabs = false, indentsAutomatically = false, roundsShifts = false, isPasting = false
    var ignoresCase = false, hasSmartCase = false, wrapsSearch = true
    var tabStop = 8, shiftWidth = 8, softTabStop = 0, scrollOffset = 5
    /// The earlier values of the settings that `paste` has turned off.
    private var beforePaste: (expandsTabs: Bool, indents: Bool, softTabStop: Int)?

    var shift: Int { shiftWidth == 0 ? tabStop : shiftWidth }

    private static var switches: [(names: String, path: WritableKeyPath<ViSettings, Bool>)] {
        [
            ("number nu", \.showsNumbers), ("relativenumber rnu", \.showsRelativeNumbers),
            ("list", \.showsInvisible), ("ruler ru", \.showsRuler),
            ("showmode smd", \.showsMode), ("cursorcolumn cuc", \.marksColumn),
            ("cursorline cul", \.marksLine), ("hlsearch hls", \.marksMatches),
            ("expandtab et", \.expandsTabs), ("autoindent ai", \.indentsAutomatically),
            ("shiftround sr", \.roundsShifts), ("paste", \.isPasting),
            ("ignorecase ic", \.ignoresCase), ("smartcase scs", \.hasSmartCase),
            ("wrapscan ws", \.wrapsSearch),
        ]
    }

    private static var numbers: [(names: String, path: WritableKeyPath<ViSettings, Int>)] {
        [
            ("tabstop ts", \.tabStop), ("shiftwidth sw", \.shiftWidth),
            ("softtabstop sts", \.softTabStop), ("scrolloff so", \.scrollOffset),
        ]
    }

    /// Settings that `:set` accepts and ignores, because the editor always behaves as they specify.
    private static let given =
        "nocompatible nocp wrap showcmd sc noswapfile nobackup mouse= encoding=utf-8 backspace=2 bs=2 backspace=indent,eol,start"
        .split(separator: " ")

    /// Applies one word of `:set`. Returns the value if the word is a query.
    mutating func apply(_ word: Substring) throws(Vi.Failure) -> String? {
        if Self.given.contains(word) { return nil }
        let name = word.prefix(while: \.isLetter)
        let rest = word.dropFirst(name.count)
        if let (names, path) = Self.numbers.first(where: {
            $0.names.split(separator: " ").contains(name)
        }) {
            if rest.isEmpty || rest == "?" {
                return "  \(names.prefix { $0 != " " })=\(self[keyPath: path])"
            }
            guard "=:".contains(rest.prefix(1)), let value = Int(rest.dropFirst()) else {
                throw .error("E521: Number required after =: \(word)")
            }
            guard value >= (path == \.tabStop ? 1 : 0), value < 1000 else {
                throw .error("E487: Argument must be positive: \(word)")
            }
            self[keyPath: path] = value
            return nil
        }
        for prefix in ["", "no", "inv"] where name.hasPrefix(prefix) {
            guard
                let (names, path) = Self.switches.first(where: {
                    $0.names.split(separator: " ").contains(name.dropFirst(prefix.count))
                })
            else { continue }
            if rest == "?" {
                return (self[keyPath: path] ? "  " : "no") + names.prefix { $0 != " " }
            }
            guard rest.isEmpty || rest == "!" else {
                throw .error("E474: Invalid argument: \(word)")
            }
            self[keyPath: path] =
                prefix == "inv" || rest == "!" ? !self[keyPath: path] : prefix.isEmpty
            if isPasting, beforePaste == nil {
                beforePaste = (
                    exchange(&expandsTabs, with: false),
                    exchange(&indentsAutomatically, with: false), exchange(&softTabStop, with: 0)
                )
            } else if !isPasting, let before = beforePaste.take() {
                (expandsTabs, indentsAutomatically, softTabStop) = before
            }
            return nil
        }
        throw .unsupported("The option \(word)")
    }
}
