import API

/// Hides the values in a line of output that depend on when the learner typed the command.
///
/// ```
/// web   1/1   Running   0   5m10s          ages
/// resourceVersion: "4711"                  versions and revisions
/// I0315 22:10:28.858640 1 server.go:7]     times and process numbers
/// web-0.174cb7381e28e9cd                   the name of an Event, which ends in its time
/// ```
/// Tokens are hidden, too. Names, uids and addresses come from the seed, and must be equal.
struct TimeMask {
    /// A line in the form in which it is compared. The spaces between two columns are reduced to
    /// one space, because their width depends on masked values such as ages.
    struct Key: Hashable {
        var indentation = 0
        /// The line with one space between columns, and with `0` in place of each word that
        /// contains a digit. For example, `web-1   Running` becomes `0 Running`.
        var form = ""
        /// The words that `form` replaces by `0`, in order.
        var numbers: [String] = []
    }

    /// The placeholder for each character of a masked value.
    private static let hidden: Character = "\u{1}"

    /// Matches the timestamps and process numbers that `LineScanner` does not find. The digits `174` and
    /// `167[89]` are the leading digits of timestamps from March 2023, when every lab starts.
    private static let times = try? LinearPattern(
        [
            #"[IWEF]\d{4} \d\d:\d\d:\d\d\.\d{6} +\d+"#,  // klog, with a process number
            #"^[A-Z][a-z][a-z] \d\d \d\d:\d\d:\d\d"#,  // the journal
            #"\.\.\d{4}(?:_\d\d){5}"#,  // the folder of a projected volume
            #"-\d{4}(?:-\d\d){5}/"#,  // the folder of kubeadm's backups
            #"\.174[0-9a-f]{13}"#,  // the name of an Event
            #"\b167[89]\d{6}(?:\.\d+)?\b"#,  // seconds since 1970
            #"(?:PID: |pid=|\w\[|^\[\d+\] )\d+"#,  // a process number
            #"^ +[\d.]* \|[ *o+x#@]*$"#,  // a row of Grafana's chart
            #" pace (?:real|instant)$"#,  // `clock`, whose pace is instant in a replay
        ].joined(separator: "|"))
    /// Matches the repeat count of an Event, such as ` (x3 over 10s)`. The count is missing while
    /// the Event has occurred only once.
    private static let recurrence = try? LinearPattern(#" \(x\d+ over \w+\)"#)

    /// The command that printed the output. If the command mentions a resource version or a
    /// revision, plain numbers in the output are masked too.
    private let command: String

    init(command: String) { self.command = command }

    func key(of line: String) -> Key {
        // Treat all bytes in a row of `hexdump -C` or `xxd` as a single value, because all bytes of
        // encrypted data may differ between replays.
        if line.utf8.first == UInt8(ascii: "0"),
            line.prefixMatch(of: /[0-9a-f]{8}[: ] [0-9a-f]{2}/) != nil
        {
            return Key(form: "dump", numbers: [String(line.prefix(8)), String(line.dropFirst(8))])
        }
        let characters = masked(line)
        var key = Key()
        let blanks = characters.prefix { $0 == " " }.count
        // Ignore the indentation if the line starts with a masked value. That value may be
        // right-aligned, so its padding varies.
        key.indentation = characters.dropFirst(blanks).first == Self.hidden ? 0 : blanks
        var word = ""
        func endWord() {
            let isNumber = word.utf8.contains { (48...57).contains($0) }
            if isNumber { key.numbers.append(word) }
            key.form += isNumber ? "0" : word
            word = ""
        }
        for (_, character) in Self.withoutRepeats(characters.enumerated().dropFirst(blanks)) {
            if character.isLetter || character.isNumber || ".:_-\\".contains(character) {
                word.append(character)
            } else {
                endWord()
                key.form.append(character)
            }
        }
        endWord()
        return key
    }

    /// Returns the offset of the first character in `found` that differs from `expected`. Masked
    /// values and the number of spaces between columns are ignored.
    func firstDifference(in found: String, from expected: String) -> Int {
        let own = Self.withoutRepeats(masked(found).enumerated())
        let other = Self.withoutRepeats(masked(expected).enumerated())
        let common = zip(own, other).prefix { $0.element == $1.element }.count
        if common < own.count { return own[common].offset }
        // If only the indentation differs, return the offset after it. Otherwise `found` is too
        // short, so return the offset of its end.
        return common == other.count ? found.prefix { $0 == " " }.count : found.count
    }

    /// Returns the characters of `line`, with each time-dependent value replaced by placeholders.
    private func masked(_ line: String) -> [Character] {
        func covering(_ pattern: LinearPattern?, in line: String, with filler: Character) -> String
        {
            pattern?.replacing(in: line) { String(repeating: filler, count: $0.range.count) }
                ?? line
        }
        var line = covering(Self.recurrence, in: line, with: " ")
        line = covering(Self.times, in: line, with: Self.hidden)
        return LineScanner(line, command).segments.flatMap { segment -> [Character] in
            switch segment {
            case .literal(let text): Array(text)
            case .blanks(let count): Array(repeating: " ", count: count)
            case .varying(let text): Array(repeating: Self.hidden, count: text.count)
            }
        }
    }

    /// Reduces each run of spaces and each run of placeholders to its first character.
    private static func withoutRepeats(
        _ characters: some Sequence<(offset: Int, element: Character)>
    )
        -> [(offset: Int, element: Character)]
    {
        var kept: [(offset: Int, element: Character)] = []
        for next in characters
        where next.element != kept.last?.element || ![" ", hidden].contains(next.element) {
            kept.append(next)
        }
        return kept
    }
}
