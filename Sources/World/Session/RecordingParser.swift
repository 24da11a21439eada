import Phrases
import Userland
import Cluster
import Encoding
import Machine
import Simulation

extension RecordingText {
    /// What is wrong with the text of a recording, and where.
    package struct SyntaxError: Error, Sendable, CustomStringConvertible {
        /// The line number, counted from 1.
        package var line: Int
        package var message: String

        package init(line: Int, message: String) {
            self.line = line
            self.message = message
        }

        package var description: String { "line \(line): \(message)" }
    }

    /// Whether `text` begins with the header of a recording.
    package static func isRecording(_ text: String) -> Bool { release(of: text) != nil }

    /// The release in a recording's first line, which may be newer than this one; nil for any other line.
    static func release(ofLine line: some Sequence<UInt8>) -> Int? {
        let line = String(decoding: Array(line.prefix(200)), as: UTF8.self)
        guard line.hasPrefix(magic), let release = Int(line.dropFirst(magic.count).trimmedEnd),
            release > 0
        else { return nil }
        return release
    }

    /// Normalizes line endings and removes trailing spaces, because mail programs and editors
    /// change the white space that `rendered` writes. Also removes the learner's name.
    package static func withOwnLineEnds(_ text: String) -> String {
        lines(of: text).map { $0.trimmedEnd + "\n" }.joined()
    }

    /// Parses a recording. Digests are not checked here: a replay renders them again and compares.
    ///
    /// - Throws: If the text is not in the format that `rendered` writes (for example, it is from another release), or
    ///   if the session is impossible. Use `StoredFormats` to read stored files.
    package static func parse(_ text: String) throws(SyntaxError) -> SessionRecording {
        var parser = RecordingParser()
        var number = 0
        for line in TextFile.lines(withOwnLineEnds(text)) {
            number += 1
            do throws(RecordingParser.Problem) { try parser.take(String(line)) } catch {
                throw SyntaxError(line: number, message: error.message)
            }
        }
        guard parser.hasEnded else {
            throw SyntaxError(line: number + 1, message: "the end is missing")
        }
        return parser.recording
    }

    /// The words of each `seal` line; nil if the recording has no seal, or its checksum is wrong.
    package static func seal(of text: String) -> [[String]]? {
        let lines = TextFile.lines(withOwnLineEnds(text)).dropLast()
        guard let last = lines.last, last.hasPrefix(sealMark),
            last == checksumLine(below: lines.dropLast().map(String.init))
        else { return nil }
        return try? lines.dropLast().filter { $0.hasPrefix(sealMark) }.map {
            try RecordingParser.fields(String($0)).dropFirst().map(RecordingParser.unescaped)
        }
    }
}

/// Reads a recording line by line.
private struct RecordingParser {
    struct Problem: Error { var message: String }

    var recording = SessionRecording(seed: 0)
    var hasEnded = false
    private var hasBegun = false

    mutating func take(_ line: String) throws(Problem) {
        if hasEnded {
            guard line.allSatisfy(\.isWhitespace) else {
                throw Problem(message: "there is more after the end")
            }
            return
        }
        guard hasBegun else {
            guard let release = RecordingText.release(ofLine: line.utf8) else {
                throw Problem(message: "not a recorded session")
            }
            guard release == RecordingText.currentRelease else {
                throw Problem(
                    message: "release \(release) of Kubarium wrote this session; install that one")
            }
            hasBegun = true
            return
        }
        // Split bytes, not characters: typed text may begin with an accent that combines with the space.
        let words = line.utf8.split(separator: 32, maxSplits: 3, omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        if line.utf8.first == UInt8(ascii: "@") {
            try takeEntry(words)
        } else if words.first == "end" {
            hasEnded = true
        } else if !line.hasPrefix(RecordingText.sealMark) {
            try takeHead(words)
        }
    }

    private mutating func takeHead(_ words: [String]) throws(Problem) {
        guard words.count == 2, recording.entries.isEmpty else {
            throw Problem(message: "not a line of a recorded session")
        }
        switch (words[0], words[1]) {
        case ("seed", let text):
            guard let seed = UInt64(text) else { throw Problem(message: "no seed: \(text)") }
            recording.seed = seed
        case ("nodes", let text):
            recording.nodeCount = try count(text, nodes: Int(text) ?? 0)
        case ("etcd-members", let text):
            recording.etcdMembers = try count(
                text, nodes: recording.nodeCount, members: Int(text) ?? 0)
        case ("profile", let text):
            let source = String(decoding: try Self.bytes(text), as: UTF8.self)
            do { recording.profile = try Profile(parsing: source) } catch {
                throw Problem(message: "profile: \(error)")
            }
        case ("pace", let text):
            guard let pace = Pace(rawValue: text) else {
                throw Problem(message: "no pace: \(text)")
            }
            recording.pace = pace
        case ("spent", let text): recording.spent.append(try Self.unescaped(text))
        case (let word, let text):
            guard let name = ClusterOptions.Name(rawValue: word) else {
                throw Problem(message: "unknown word \(word)")
            }
            recording.options.set(name, to: try Self.unescaped(text))
            if let problem = recording.options.problem { throw Problem(message: problem) }
        }
    }

    /// Parses `text` as a number. Throws if no cluster can have these numbers of nodes and members.
    private func count(_ text: String, nodes: Int, members: Int? = nil) throws(Problem) -> Int {
        let members = members ?? recording.etcdMembers
        if let refusal = Topology.refusal(nodeCount: nodes, etcdMembers: members) {
            throw Problem(message: refusal)
        }
        return Int(text) ?? 0
    }

    private mutating func takeEntry(_ words: [String]) throws(Problem) {
        guard words.count >= 3, let nanoseconds = Int64(words[0].dropFirst()) else {
            throw Problem(message: "not an entry: an instant, a terminal and a word are needed")
        }
        let instant = SimulatedInstant(nanosecondsSinceEpoch: nanoseconds)
        let first = recording.entries.first?.instant ?? instant
        let last = recording.entries.last?.instant ?? instant
        guard instant >= last, first.advanced(by: Defaults.recordingSpan) >= instant else {
            throw Problem(message: "the entry's time is out of order or too late")
        }
        guard recording.entries.count < Defaults.recordingEntries else {
            throw Problem(message: "more than \(Defaults.recordingEntries) entries")
        }
        let terminal = words[1] == "." ? "" : words[1]
        guard terminal.isEmpty || TerminalProgram.isName(terminal) else {
            throw Problem(message: "no terminal can be called \(terminal)")
        }
        let input = try Self.input(words[2], words.count > 3 ? words[3] : "")
        recording.entries.append(
            InputLogEntry(instant: instant, terminal: terminal, input: input))
    }

    private static func input(_ word: String, _ rest: String) throws(Problem) -> SessionInput {
        switch word {
        case "open": return .open
        case "line": return .line(try unescaped(rest))
        case "word": return .word(try unescaped(rest))
        case "eof": return .endOfFile
        case "interrupt": return .interrupt
        case "suspend": return .suspend
        case "editor": return .editor(try bytes(rest, limit: .max))
        case "editorfile":
            // A simulated program writes this file, so its path may be outside the home.
            let (name, contents) = rest.halves(at: " ") ?? (rest, "")
            return .editorFile(
                path: try unescaped(name), contents: try bytes(contents, limit: .max))
        case "site": return .download(.site(try unescaped(rest)))
        case "download":
            let (address, contents) = rest.halves(at: " ") ?? (rest, "")
            return .download(.file(address: try unescaped(address), contents: try bytes(contents)))
        case "answer":
            let (key, contents) = rest.halves(at: " ") ?? (rest, "")
            return .answer(RecordedAnswer(key: try unescaped(key), bytes: try bytes(contents)))
        case "noeditor": return .editor(nil)
        case "removed": return .file(path: try path(rest), contents: nil)
        case "lab": return .lab(try unescaped(rest))
        case "told": return .commandFinished
        case "course-types" where ["begin", "end"].contains(rest):
            return .courseTypes(rest == "begin")
        case "carried":
            let parts = fields(rest)
            guard (4...5).contains(parts.count), let points = Int(parts[1]),
                (0...Defaults.mostPoints).contains(points), ["done", "shown"].contains(parts[2]),
                let release = Int(parts[3]), (1...RecordingText.currentRelease).contains(release)
            else { throw Problem(message: "carried STEP POINTS done|shown RELEASE [VERSION]") }
            return .carried(
                CarriedStep(
                    name: try unescaped(parts[0]), points: points, isShown: parts[2] == "shown",
                    release: release,
                    version: parts.dropFirst(4).first.flatMap { UInt32($0, radix: 16) }))
        case "knock":
            guard let sent = ClientInput(words: try fields(rest).map(unescaped)) else {
                throw Problem(message: "not a request from outside")
            }
            return .client(sent)
        case "language":
            guard let language = Language(rawValue: rest) else {
                throw Problem(message: "no language: \(rest)")
            }
            return .language(language)
        case "file", "labfile":
            let parts = fields(rest)
            guard parts.count <= 2 else { throw Problem(message: "\(word) PATH BASE64") }
            let path = try path(parts[0])
            let contents = try bytes(parts.count > 1 ? parts[1] : "")
            return word == "file"
                ? .file(path: path, contents: contents)
                : .labFile(path: path, contents: contents)
        case "outside":
            let parts = fields(rest)
            guard (2...3).contains(parts.count) else {
                throw Problem(message: "outside PATH KIND [CONTENT]")
            }
            return .outside(
                path: try path(parts[0]), try outsideFile(parts[1], parts.count > 2 ? parts[2] : "")
            )
        default: throw Problem(message: "unknown word \(word)")
        }
    }

    static func fields(_ text: String) -> [String] {
        text.utf8.split(separator: 32, omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
    }

    private static func outsideFile(_ kind: String, _ rest: String) throws(Problem) -> OutsideFile {
        switch kind {
        case "folder": return .folder
        case "absent": return .absent
        case "file", "program": return .file(try bytes(rest), isExecutable: kind == "program")
        case "unread-file", "unread-program":
            guard let size = Int(rest), (0...Defaults.workspaceFileBytes).contains(size) else {
                throw Problem(message: "no size of a file: \(rest)")
            }
            return .unread(size: size, isExecutable: kind == "unread-program")
        default: throw Problem(message: "unknown word \(kind)")
        }
    }

    /// Parses a path. Only paths inside the master's home are accepted.
    private static func path(_ text: String) throws(Problem) -> String {
        let path = try unescaped(text)
        let parts = path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
        let isSafe = parts.allSatisfy { !$0.isEmpty && $0 != ".." && $0 != "." }
        guard path.hasPrefix("/root/"), isSafe else {
            throw Problem(message: "a file must be in the master's home: \(path)")
        }
        return path
    }

    private static func bytes(_ text: String, limit: Int = Defaults.workspaceFileBytes)
        throws(Problem) -> [UInt8]
    {
        guard let bytes = Base64.decode(text) else { throw Problem(message: "no base64") }
        guard bytes.count <= limit else {
            throw Problem(message: "a file is larger than \(limit) bytes")
        }
        return bytes
    }

    static func unescaped(_ text: String) throws(Problem) -> String {
        var result = ""
        var escape: String?
        for scalar in text.unicodeScalars {
            if let digits = escape {
                if scalar != ";" {
                    escape = digits + String(Character(scalar))
                    continue
                }
                guard digits.utf8.count <= 6, let value = UInt32(digits, radix: 16),
                    let meant = Unicode.Scalar(value)
                else { throw Problem(message: "not an escape: \\\(digits);") }
                result.unicodeScalars.append(meant)
                escape = nil
            } else if scalar == "\\" {
                escape = ""
            } else {
                result.unicodeScalars.append(scalar)
            }
        }
        if escape != nil { throw Problem(message: "an escape has no end") }
        return result
    }
}

extension Substring {
    /// The text without its trailing spaces and tabs.
    package var trimmedEnd: Substring {
        var bytes = utf8
        while bytes.last == 32 || bytes.last == 9 { bytes = bytes.dropLast() }
        return Substring(bytes)
    }
}
