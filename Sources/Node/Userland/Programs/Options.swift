import Simulation

/// The options of a command line, parsed like getopt_long(3) against the program's table.
///
/// A table lists the supported options, as in `"n,lines= q,quiet,silent color=?"`: the names of one option are joined
/// by commas; `=` means that the option requires a value, and `=?` means that a value may be attached. An option that
/// is not in the table is never ignored: `Call.text(for:)` refuses it by name, or reports it as unknown if the real
/// program does not know it either.
package struct Options {
    private struct Entry {
        enum Value { case none, required, optional }

        let names: [String]
        let value: Value
    }

    /// The words that are not options.
    package private(set) var operands: [String] = []
    private let entries: [Entry]
    /// The options in command-line order, each stored under its first name in the table.
    private(set) var given: [(name: String, value: String)] = []
    /// The options that the real BusyBox program has; any other option is refused. Nil for GNU programs.
    private var real: RealOptions?
    private var allowsAbbreviations = false

    /// With `stopsAtOperand`, parsing stops at the first operand, as `env` and `xargs` need.
    package init(_ words: some Sequence<String>, table: String, stopsAtOperand: Bool = false)
        throws(AppletFailure)
    {
        entries = Self.entries(table)
        try read(Array(words)[...], stopsAtOperand, digits: nil)
    }

    /// Parses the options of a GNU or BusyBox program. An argument such as `-5` sets the option named by `digits`.
    init(_ call: Call, _ table: String, stopsAtOperand: Bool = false, digits: String? = nil)
        throws(AppletFailure)
    {
        entries = Self.entries(table)
        real = call.isGNU ? nil : RealOptions.busyBox[call.name]
        allowsAbbreviations = true
        try read(call.arguments[...], stopsAtOperand, digits: digits)
    }

    /// Parses options with a getopt(3) table, in which `:` follows each letter that takes a value.
    package init(
        _ words: [String], _ letters: String, long: [String: Character] = [:],
        stopsAtOperand: Bool = false
    ) throws(AppletFailure) {
        let table = zip(letters, letters.dropFirst() + " ").filter { $0.0 != ":" }.map {
            letter, next -> String in
            let longNames: [String] = long.filter { $0.value == letter }.keys.sorted()
            let names = ([String(letter)] + longNames).joined(separator: ",")
            return next == ":" ? names + "=" : names
        }
        try self.init(words, table: table.joined(separator: " "), stopsAtOperand: stopsAtOperand)
    }

    private static func entries(_ table: String) -> [Entry] {
        table.utf8.split(whereSeparator: \.isSpace).map { word in
            let names = word.prefix { $0 != UInt8(ascii: "=") }
            return Entry(
                names: names.split(separator: UInt8(ascii: ",")).map { text($0) },
                value: [.none, .required, .optional][word.count - names.count])
        }
    }

    private mutating func read(_ words: ArraySlice<String>, _ stopsAtOperand: Bool, digits: String?)
        throws(AppletFailure)
    {
        var words = words
        while let word = words.popFirst() {
            if word == "--" { break }
            if word.hasPrefix("--") {
                try readLong(word, &words)
            } else if word.hasPrefix("-"), word.utf8.count > 1 {
                try readShort(word.dropFirst(), &words, digits: digits)
            } else {
                operands.append(word)
                if stopsAtOperand { break }
            }
        }
        operands += words
    }

    private mutating func readShort(
        _ letters: Substring, _ words: inout ArraySlice<String>, digits: String?
    ) throws(AppletFailure) {
        var rest = letters
        while let letter = rest.first {
            if let digits, letter.isNumber {
                let number = rest.prefix(while: \.isNumber)
                given.append((canonical(digits), String(number)))
                rest.removeFirst(number.count)
                continue
            }
            rest.removeFirst()
            guard let entry = entries.first(where: { $0.names.contains(String(letter)) }),
                real?.has("-\(letter)") != false
            else { throw .option("-\(letter)") }
            guard entry.value != .none else {
                given.append((entry.names[0], ""))
                continue
            }
            guard
                let value = rest.isEmpty && entry.value == .required
                    ? words.popFirst() : String(rest)
            else { throw .option("-\(letter)", lacksValue: true) }
            return given.append((entry.names[0], value))
        }
    }

    private mutating func readLong(_ word: String, _ words: inout ArraySlice<String>)
        throws(AppletFailure)
    {
        let (name, attached): (String, String?) =
            word.dropFirst(2).halves(at: "=") ?? (String(word.dropFirst(2)), nil)
        let started = entries.filter {
            allowsAbbreviations && name.count > 2 && $0.names.contains { $0.hasPrefix(name) }
        }
        guard name.count > 1, real?.has("--" + name) != false,
            let entry = entries.first(where: { $0.names.contains(name) })
                ?? (started.count == 1 ? started[0] : nil)
        else {
            throw .option("--" + name)
        }
        // Go's programs also take `--wait=false`.
        if entry.value == .none, let attached, attached != "true" {
            guard attached == "false" else {
                throw AppletFailure(
                    "option '--\(name)' doesn't allow an argument", showsUsage: true)
            }
            return given.removeAll { $0.name == entry.names[0] }
        }
        guard
            let value = entry.value == .none
                ? "" : attached ?? (entry.value == .required ? words.popFirst() : "")
        else { throw .option(word, lacksValue: true) }
        given.append((entry.names[0], value))
    }

    private func canonical(_ name: String) -> String {
        entries.first { $0.names.contains(name) }?.names[0] ?? name
    }

    /// Whether an option was given, under any of its names.
    package func has(_ name: String) -> Bool { self[name] != nil }

    /// The last value of an option.
    package subscript(name: String) -> String? { given.isEmpty ? nil : all(name).last }

    /// Every value of an option.
    package func all(_ name: String) -> [String] {
        let name = canonical(name)
        return given.filter { $0.name == name }.map(\.value)
    }

    /// The option in `names` that appears last on the command line.
    package func last(of names: String...) -> String? {
        given.reversed().lazy.compactMap { option in names.first { canonical($0) == option.name } }
            .first
    }

    /// The value of an option as a non-negative number.
    package func number(_ name: String) throws(AppletFailure) -> Int? {
        guard let word = self[name] else { return nil }
        guard let number = Int(word), number >= 0 else {
            throw AppletFailure("invalid number '\(word)'")
        }
        return number
    }

    /// Looks up the value of an option in `meanings`.
    ///
    /// - Throws: A refusal for any other value.
    package func choice<Meaning>(_ name: String, _ meanings: [String: Meaning])
        throws(AppletFailure) -> Meaning?
    {
        guard let word = self[name] else { return nil }
        guard let meaning = meanings[word] else {
            throw .unsupported("the value '\(word)' of \(name.count == 1 ? "-" : "--")\(name)")
        }
        return meaning
    }

    /// The operand at `index`.
    ///
    /// - Throws: If the operand is missing. The error message refers to the operand as `name`.
    package func operand(_ index: Int, _ name: String) throws(AppletFailure) -> String {
        guard index < operands.count else {
            throw AppletFailure("\(name) is missing", showsUsage: true)
        }
        return operands[index]
    }

    /// - Throws: If the number of operands is not in `counts`.
    func expectOperands(_ counts: some RangeExpression<Int>, status: Int32 = 1)
        throws(AppletFailure)
    {
        guard !counts.contains(operands.count) else { return }
        throw AppletFailure(
            (0..<operands.count).contains(where: counts.contains)
                ? "extra operand '\(operands[operands.count - 1])'" : "", status: status,
            showsUsage: true)
    }

    /// Removes and returns the first operand.
    mutating func takeOperand() -> String? { operands.isEmpty ? nil : operands.removeFirst() }

    /// The line terminator: a zero byte with `-z`, otherwise a newline.
    var lineEnd: UInt8 { has("z") ? 0 : .newline }
}

extension StringProtocol {
    /// The text before and after the first `separator`; nil if there is no separator.
    package func halves(at separator: Character) -> (String, String)? {
        firstIndex(of: separator).map { (String(self[..<$0]), String(self[index(after: $0)...])) }
    }
}
