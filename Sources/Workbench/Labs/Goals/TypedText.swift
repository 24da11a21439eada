import Encoding
import Session
import Transcript

/// The text that a learner has typed so far. Output that only repeats it proves nothing.
///
/// ```
/// echo $POD_IP                       shows what the container has
/// echo 8192                          shows what was typed
/// echo 8192 > a; cat a               the same
/// kubectl get po | grep Running      the pattern chooses lines, it writes none
/// echo $((8191 + 1)), seq 9000       made up: such a line proves nothing
/// echo 2918 | rev                    the same: it reads no cluster, no file and no variable
/// echo 2918 | rev > a; cat a         the same: the file holds only what was made up
/// ```
/// A line of one of the lab's own files does not count as written by the learner.
///
/// A text comes back from where it was put: what was typed on the master in the master's own files
/// and variables, what was sent to the cluster in its objects. So a value that was typed once can
/// still be found in the cluster afterwards.
struct TypedText {
    /// Where something was put, and where a command looks.
    private enum Place: CaseIterable { case master, cluster, container }

    /// Beyond it only the newest text counts. **Unit**: bytes, for each place.
    private static let mostBytes = 1 << 20

    private var texts: [Place: [String]] = [:]
    private var bytes: [Place: Int] = [:]
    /// The shell's variables that the learner has set.
    private var assigned: Set<String> = []
    /// The names of files that hold what was computed from typed words alone.
    private var computed: Set<String> = []
    /// The lines of the lab's files: a learner who types one of these files has found nothing out.
    private let given: Set<String>

    /// `files` are those that the lab lays out.
    init(files: some Sequence<[UInt8]>) {
        given = files.reduce(into: []) { given, file in
            let text = String(decoding: file, as: UTF8.self)
            given.formUnion(text.parts(between: "\n", omittingEmpty: true).map(\.trimmed))
        }
    }

    /// Notes the variables and files that a command sets: its own output can have them.
    mutating func noteStores(of typed: TypedCommand) {
        assigned.formUnion(Self.assignments(in: typed.text))
        for (pipeline, targets) in zip(typed.words.commands, typed.words.targets) {
            let copiers = pipeline.filter { ["tee", "cp", "mv"].contains($0.first) }
            let names = (targets + copiers.compactMap(\.last)).map(OutputSource.name)
            if names.isEmpty { continue }
            if writesComputedText(pipeline, in: typed.text) {
                computed.formUnion(names)
            } else {
                computed.subtract(names)
            }
        }
    }

    /// Whether `pipeline`, a part of the command line `text`, writes only what it has computed
    /// from typed words.
    private func writesComputedText(_ pipeline: [[String]], in text: String) -> Bool {
        let words = pipeline.joined()
        if ["cp", "mv"].contains(words.first) {
            return words.dropLast().contains { computed.contains(OutputSource.name($0)) }
        }
        guard OutputSource(of: pipeline, computed: computed) == .arguments,
            !hasForeignValue(words.joined(separator: " ")), !text.contains(" < ")
        else { return false }
        // A plain `echo` or `cat` writes its words unchanged, and `add` has stored those.
        let isPlain = pipeline.count == 1 && ["echo", "cat"].contains(words.first)
        return !isPlain || isMadeUp(pipeline) || words.contains(where: computed.contains)
    }

    /// Takes a command that is over, with what was written into files meanwhile.
    mutating func add(_ typed: TypedCommand, written: [String]) {
        let place = Self.place(of: typed)
        if place == .cluster ? Self.sends(typed) : Self.stores(typed) {
            for line in Self.typedLines(of: typed) { add(line, at: place) }
        }
        // Files, and here-documents, are sent to the cluster later.
        let files =
            typed.command.input.dropFirst()
            + written.flatMap { $0.split(separator: "\n").map(String.init) }
        for line in files where !given.contains(line.trimmed) {
            add(line, at: .master)
            add(line, at: .cluster)
        }
    }

    private mutating func add(_ text: String, at place: Place) {
        guard !text.isEmpty else { return }
        texts[place, default: []].append(text)
        bytes[place, default: 0] += text.utf8.count
        while bytes[place, default: 0] > Self.mostBytes, let first = texts[place]?.first {
            texts[place]?.removeFirst()
            bytes[place, default: 0] -= first.utf8.count
        }
    }

    /// Whether what a command has shown of `words` can be what the learner typed.
    func explains(_ words: [String], shownBy typed: TypedCommand) -> Bool {
        if readsNothing(typed) { return true }
        let lines = Self.typedLines(of: typed) + texts[Self.place(of: typed), default: []]
        return words.allSatisfy { word in lines.contains { Fact.shows($0, [word]) } }
    }

    // MARK: - Reading commands

    private static let clients: Set<String> = [
        "kubectl", "etcdctl", "curl", "wget", "trace", "why", "step", "timeline", "ssh", "crictl",
    ]
    private static let sendingWords: Set<String> = [
        "create", "apply", "run", "patch", "label", "annotate", "set", "edit", "replace", "put",
        "expose", "-d", "--data", "--data-binary", "-X", "--request",
    ]
    private static let choosers: Set<String> = ["grep", "egrep", "fgrep"]

    private static func place(of typed: TypedCommand) -> Place {
        guard typed.command.prompt.isHost else { return .container }
        let programs = typed.stages.compactMap(\.first)
        return programs.contains(where: clients.contains) ? .cluster : .master
    }

    /// Whether a line leaves something behind in a file or a variable.
    private static func stores(_ typed: TypedCommand) -> Bool {
        [">", "=", "tee ", "read "].contains { typed.text.contains($0) }
    }

    private static func sends(_ typed: TypedCommand) -> Bool {
        typed.stages.contains { $0.contains(where: sendingWords.contains) }
    }

    /// The words of a command without quotes, and without what only chooses lines.
    private static func typedLines(of typed: TypedCommand) -> [String] {
        typed.stages.map { words in
            guard let program = words.first, choosers.contains(program),
                let pattern = words.dropFirst().firstIndex(where: { !$0.hasPrefix("-") })
            else { return words.joined(separator: " ") }
            return (words[..<pattern] + words[(pattern + 1)...]).joined(separator: " ")
        }
    }

    // MARK: - Lines that make something up

    private static let printers: Set<String> = ["echo", "printf"]
    private static let inventors: Set<String> = ["seq", "expr", "bc", "yes", "factor", "shuf"]
    /// How much of a command in `$(...)` is read. **Unit**: characters.
    private static let mostInner = 200

    /// Whether a command prints something that neither the cluster nor the learner has said: a
    /// number that was calculated, a text put together.
    func isMadeUp(_ typed: TypedCommand) -> Bool {
        typed.words.commands.contains(where: isMadeUp)
    }

    private func isMadeUp(_ pipeline: [[String]]) -> Bool {
        guard let words = pipeline.first, let program = words.first else { return false }
        if Self.inventors.contains(program) { return true }
        guard Self.printers.contains(program) else { return false }
        let text = words.dropFirst().joined(separator: " ")
        return text.contains { "$\\%`{".contains($0) } && !hasForeignValue(text)
    }

    /// Whether all that a command prints is computed from its own words.
    private func readsNothing(_ typed: TypedCommand) -> Bool {
        let text = typed.text
        // The lines of a here-document are not commands.
        let line = typed.command.input.first.flatMap { $0.contains("<<") ? $0 : nil } ?? text
        return OutputSource(of: line, computed: computed) == .arguments && !hasForeignValue(text)
    }

    /// Whether a text has a variable that the learner has not set, or what another command shows.
    private func hasForeignValue(_ text: String) -> Bool {
        var rest = text[...]
        while let dollar = rest.firstIndex(of: "$") {
            rest = rest[rest.index(after: dollar)...]
            if rest.hasPrefix("((") {
                let end = rest.firstRange(of: "))")?.lowerBound ?? rest.endIndex
                let names = rest[..<end].split { !Self.isNamePart($0) }
                if names.contains(where: isForeign) { return true }
            } else if rest.hasPrefix("(") {
                let inner = rest.dropFirst().prefix(Self.mostInner).prefix { $0 != ")" }
                if OutputSource(of: String(inner), computed: computed) != .arguments { return true }
            } else if isForeign(rest.drop { $0 == "{" }.prefix(while: Self.isNamePart)) {
                return true
            }
        }
        return false
    }

    private func isForeign(_ name: Substring) -> Bool {
        name.first?.isNumber == false && !assigned.contains(String(name))
    }

    private static func isNamePart(_ character: Character) -> Bool {
        character.isASCII && (character.isLetter || character.isNumber || character == "_")
    }

    /// The names before `=`, and those that `read` and `for` set.
    private static func assignments(in line: String) -> [String] {
        var names = line.parts(between: "=", omittingEmpty: true).dropLast().map { part in
            String(part.reversed().prefix(while: isNamePart).reversed())
        }
        let words = line.split { $0 == " " || $0 == ";" }.map(String.init)
        for (word, next) in zip(words, words.dropFirst()) where word == "read" || word == "for" {
            names.append(next)
        }
        return names
    }
}
