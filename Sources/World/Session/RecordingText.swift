import Cluster
import Digests
import Phrases
import Encoding
import Machine
import Simulation

/// A recording as text, for files: one line for each entry.
///
/// ```
/// kubarium-session 7
/// seed 3
/// nodes 3
/// etcd-members 5
/// addons metrics-server
/// pace real
/// @1678918201000000000 . lab 03-downward-env
/// @1678918201000000000 . labfile /root/dow.yaml YXBpVmVyc2lvbjogdjEK
/// @1678918209000000000 . outside /root/run.sh program ZWNobyBoaQo=
/// @1678918209000000000 . outside /root/thesis.pdf unread-file 7340032
/// @1678918209000000000 . line kubectl create -f dow.yaml
/// @1678918209120000000 . told 5f70...
/// seal lab 03-downward-env 3fa9c1d2 3
/// seal sum 77d0...
/// end 81c3...
/// ```
/// The line `etcd-members` is omitted for one member. Each entry starts with its time in nanoseconds and its
/// terminal (`.` for the first). In a **proof**, `told` and `end` carry a digest of all earlier lines and
/// outputs. Changing a line changes all later digests, and a valid digest requires running the commands.
///
/// The `seal` lines hold the session's result (see `Seal`). A replay does not read them. The last
/// one is a checksum of all lines above it.
///
/// No line ends in a space, so any trailing spaces that an editor adds can be dropped.
package struct RecordingText: Sendable {
    package var recording: SessionRecording { didSet { knownLines = nil } }
    /// The line of each entry of `recording`, if the session has built them already.
    var knownLines: [String]?
    /// For each `told` line, the output since the previous `told` line; nil for a text without digests.
    package var outputs: [[UInt8]]?

    /// The words of each `seal` line, except for the checksum line.
    package var seal: [[String]]

    /// The release that the first line names.
    package var release = RecordingText.currentRelease

    /// The current release. A recording's first line uses this number as its format version.
    package static let currentRelease = 7

    /// The start of the first line. The number of the release follows it.
    package static let magic = "kubarium-session "

    /// The first line of a console text that ends with a proof. It is the same in every language.
    package static let consoleTextHead = "## Kubarium console text"

    /// Whether these bytes start a recording from any release, or a console text that ends with a recording.
    package static func begins(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: magic.utf8) || bytes.starts(with: consoleTextHead.utf8)
    }

    package init(_ recording: SessionRecording, outputs: [[UInt8]]? = nil, seal: [[String]] = []) {
        self.recording = recording
        self.outputs = outputs
        self.seal = seal
    }

    /// The whole text.
    package var rendered: String {
        var lines = head + (knownLines ?? recording.entries.map(Self.line))
        let chain = outputs.map { addDigests(of: $0, to: &lines) }
        if !seal.isEmpty {
            lines += seal.map { Self.sealMark + $0.map { Self.escaped($0) }.joined(separator: " ") }
            lines.append(Self.checksumLine(below: lines))
        }
        lines.append(chain.map { "end \($0.hex)" } ?? "end")
        return lines.joined(separator: "\n") + "\n"
    }

    /// Appends a digest to each `told` line, and returns the hash chain over all `lines`.
    private func addDigests(of outputs: [[UInt8]], to lines: inout [String]) -> DigestChain {
        var chain = DigestChain()
        var outputs = outputs[...]
        let first = lines.count - recording.entries.count
        for index in lines.indices {
            chain.add(Array(lines[index].utf8))
            guard index >= first, case .commandFinished = recording.entries[index - first].input
            else { continue }
            chain.add(outputs.popFirst() ?? [])
            lines[index] += " " + chain.hex
        }
        return chain
    }

    static let sealMark = "seal "

    static func checksumLine(below lines: [String]) -> String {
        sealMark + "sum " + Digest.sha256.hex(Array(lines.joined(separator: "\n").utf8))
    }

    /// Whether the proof of `recording` is larger than `limit`. `plainBytes` is its size without digests.
    package static func proof(of recording: SessionRecording, plainBytes: Int, exceeds limit: Int)
        -> Bool
    {
        let digestBytes = 1 + DigestChain().hex.utf8.count
        func exceeds(told: Int) -> Bool { plainBytes + (told + 1) * digestBytes > limit }
        // The first test uses a cheap upper bound. Only huge sessions reach the second test, which counts the entries.
        return exceeds(told: recording.entries.count)
            && exceeds(told: recording.entries.count { $0.input == .commandFinished })
    }

    /// The lines before the entries.
    package var head: [String] {
        var lines = [
            Self.magic + String(release), "seed \(recording.seed)",
            "nodes \(recording.nodeCount)",
        ]
        if recording.etcdMembers != 1 { lines.append("etcd-members \(recording.etcdMembers)") }
        if let profile = recording.profile {
            lines.append("profile " + Base64.encode(Array(profile.text.utf8)))
        }
        lines += recording.options.values.map { "\($0.name.rawValue) \(Self.escaped($0.list))" }
        lines.append("pace \(recording.pace.rawValue)")
        lines += recording.spent.map { "spent " + Self.escaped($0) }
        return lines
    }

    static func line(_ entry: InputLogEntry) -> String {
        let terminal = entry.terminal.isEmpty ? "." : entry.terminal
        let head = "@\(entry.instant.nanosecondsSinceEpoch) \(terminal) "
        let words = Self.words(entry.input)
        guard words.utf8.last == 32 else { return head + words }
        // No line may end in a space. Escape a trailing space that was typed; otherwise drop the trailing separator.
        let isTyped =
            switch entry.input {
            case .line(let text), .word(let text): !text.isEmpty
            default: false
            }
        return head + String(decoding: words.utf8.dropLast(), as: UTF8.self)
            + (isTyped ? Self.escaped(" ") : "")
    }

    private static func words(_ file: OutsideFile) -> String {
        switch file {
        case .file(let contents, let isExecutable):
            (isExecutable ? "program " : "file ") + Base64.encode(contents)
        case .unread(let size, let isExecutable):
            (isExecutable ? "unread-program " : "unread-file ") + String(size)
        case .folder: "folder"
        case .absent: "absent"
        }
    }

    private static func words(_ input: SessionInput) -> String {
        switch input {
        case .open: "open"
        case .line(let text): "line " + escaped(text, keepingBlanks: true)
        case .word(let text): "word " + escaped(text, keepingBlanks: true)
        case .endOfFile: "eof"
        case .interrupt: "interrupt"
        case .suspend: "suspend"
        case .editor(let text): text.map { "editor " + Base64.encode($0) } ?? "noeditor"
        case .editorFile(let path, let contents):
            "editorfile \(escaped(path)) " + Base64.encode(contents)
        case .outside(let path, let file): "outside \(escaped(path)) " + words(file)
        case .file(let path, let contents?):
            "file \(escaped(path)) " + Base64.encode(contents)
        case .file(let path, nil): "removed " + escaped(path)
        case .lab(let name): "lab " + escaped(name)
        case .labFile(let path, let contents):
            "labfile \(escaped(path)) " + Base64.encode(contents)
        case .language(let language): "language " + language.rawValue
        case .commandFinished: "told"
        case .courseTypes(let begins): "course-types " + (begins ? "begin" : "end")
        case .carried(let step):
            "carried \(escaped(step.name)) \(step.points) \(step.isShown ? "shown" : "done") \(step.release)"
                + (step.version.map { " " + String($0, radix: 16) } ?? "")
        case .download(.site(let name)): "site " + escaped(name)
        case .download(.file(let address, let contents)):
            "download \(escaped(address)) " + Base64.encode(contents)
        case .answer(let answer): "answer \(escaped(answer.key)) " + Base64.encode(answer.bytes)
        case .client(let sent): "knock " + sent.words.map { escaped($0) }.joined(separator: " ")
        }
    }

    /// Escapes `text` so that it has no line breaks, and no spaces unless `keepingBlanks` is set.
    private static func escaped(_ text: String, keepingBlanks: Bool = false) -> String {
        var result = ""
        for scalar in text.unicodeScalars {
            let isPlain = scalar.value >= 32 && scalar.value != 127 && scalar != "\\"
            if isPlain, scalar != " " || keepingBlanks {
                result.unicodeScalars.append(scalar)
            } else {
                result += "\\" + String(scalar.value, radix: 16) + ";"
            }
        }
        return result
    }
}

/// A hash chain: each digest covers one piece and all the pieces before it.
struct DigestChain {
    private var state: [UInt8] = []

    mutating func add(_ piece: [UInt8]) {
        state = Digest.sha256.bytes(of: state + Digest.sha256.bytes(of: piece))
    }

    var hex: String { Digest.sha256.hex(state) }
}
