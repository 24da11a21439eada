/// The options of a program that has many, by their long names.
package struct LongOptions {
    private let options: Options
    private var letters: [String: Character] = [:]

    /// `syntax` lists the options as `name` or `n,name`, with `=` after those that take a value.
    package init(_ words: some Sequence<String>, _ syntax: String, stopsAtOperand: Bool = false)
        throws(AppletFailure)
    {
        var short = ""
        for (index, entry) in syntax.split(whereSeparator: \.isWhitespace).enumerated() {
            let names = entry.split { ",=".contains($0) }
            // An option without a letter gets one that nobody can type.
            let letter =
                names.count > 1
                ? entry[entry.startIndex] : Character(Unicode.Scalar(0xE000 + index) ?? " ")
            letters[String(names[names.count - 1])] = letter
            short += String(letter) + (entry.hasSuffix("=") ? ":" : "")
        }
        let off = syntax.split(whereSeparator: { $0.isWhitespace || $0 == "," }).map {
            "--\($0)=false"
        }
        options = try Options(
            words.filter { !off.contains($0) }, short, long: letters, stopsAtOperand: stopsAtOperand
        )
    }

    /// The words that are not options.
    package var operands: [String] { options.operands }

    /// Whether an option was given.
    package func has(_ name: String) -> Bool { self[name] != nil }

    /// The last value of an option.
    package subscript(name: String) -> String? { all(name).last }

    /// Every value of an option.
    package func all(_ name: String) -> [String] { letters[name].map(options.all) ?? [] }

    /// The operand at `index`. **Throws** a sentence that calls the missing one `name`.
    package func operand(_ index: Int, _ name: String) throws(AppletFailure) -> String {
        guard index < operands.count else {
            throw AppletFailure("\(name) is missing", showsUsage: true)
        }
        return operands[index]
    }
}

extension StringProtocol {
    /// What stands before and after the first `separator`; nil without one.
    package func halves(at separator: Character) -> (String, String)? {
        firstIndex(of: separator).map { (String(self[..<$0]), String(self[index(after: $0)...])) }
    }
}
