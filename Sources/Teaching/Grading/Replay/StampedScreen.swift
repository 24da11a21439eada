import Labs
import Tutor
import Encoding
import Session
import Simulation

/// The session that a copied screen and its stamps describe.
struct StampedScreen {
    private(set) var rows: ScreenRows
    /// Without the editors' entries, and without a seed.
    private(set) var recording = SessionRecording(seed: 0)
    /// What each editor has saved, given the file that it was started on.
    private(set) var edits: [@Sendable ([UInt8]) -> [UInt8]?] = []
    /// The letters of the stamps in the chain.
    private(set) var stamps: [String] = []
    /// The place of the last stamp in `rows`.
    private(set) var end = 0
    /// The place of the first stamp that names a line which the screen lacks; the chain ends before it.
    private(set) var unfitting: Int?

    /// A stamp on the screen, and the one that it continues.
    private struct Found {
        let stamp: Stamp
        let letters: String
        let row: Int
        let link: Stamp.Link
        let parent: Int?
    }

    /// Each stamp is tried behind all earlier ones, so their number has a limit.
    private static let mostStamps = 1000

    /// Takes the attempt at `lab` that got furthest. Nil if the screen has no stamps of `lab`, or if
    /// they stop before the last step that it shows as done.
    init?(_ copied: String, of lab: Lab) {
        guard copied.contains(Stamp.mark) else { return nil }
        rows = ScreenRows(copied)
        let found = Self.stamps(in: rows.lines, of: lab)
        guard
            let last = found.indices.max(by: {
                (found[$0].stamp.steps, $0) < (found[$1].stamp.steps, $1)
            }),
            found[last].stamp.steps >= StepEndings(lab).doneCount(in: rows.lines)
        else { return nil }
        let chain = sequence(first: last) { found[$0].parent }.reversed().map { found[$0] }
        for link in chain {
            var longer = self
            guard longer.take(link, of: lab) else {
                unfitting = link.row
                break
            }
            (longer.stamps, longer.end) = (stamps + [link.letters], link.row)
            self = longer
        }
        let newest = found[last].stamp
        (recording.pace, recording.etcdMembers) = (newest.pace, lab.etcdMembers)
        recording.spent = lab.spendable.enumerated().filter { newest.spent.contains($0.offset) }
            .map { $0.element.key(in: lab) }.sorted()
    }

    private static func stamps(in lines: [String], of lab: Lab) -> [Found] {
        var found: [Found] = []
        for row in lines.indices.filter({ lines[$0].hasPrefix(Stamp.mark) }).prefix(mostStamps) {
            // Kubarium or the window may have broken the line.
            let text = lines[row...].prefix(100).lazy.joined().dropFirst(Stamp.mark.count)
            let letters = String(text.prefix { $0 != "." }.filter { $0 != " " && $0 != "#" })
            guard let bytes = Stamp.bytes(of: letters) else { continue }
            for parent in found.indices.reversed().map(Optional.some) + [nil] {
                var link = parent.map { found[$0].link } ?? Stamp.Link(lab: lab.name)
                guard let stamp = Stamp(bytes, after: &link) else { continue }
                found.append(
                    Found(stamp: stamp, letters: letters, row: row, link: link, parent: parent))
                break
            }
        }
        return found
    }

    /// Adds the stamp's entries; false if the screen lacks a line above it.
    private mutating func take(_ found: Found, of lab: Lab) -> Bool {
        func bytes(_ text: Stamp.Text) -> [UInt8]? { rows.line(text, above: found.row) }
        for entry in found.stamp.entries {
            var inputs: [SessionInput] = []
            switch entry.input {
            case .told: inputs = [.told]
            case .open: inputs = [.open]
            case .endOfFile: inputs = [.endOfFile]
            case .interrupt: inputs = [.interrupt]
            case .suspend: inputs = [.suspend]
            case .language(let language): inputs = [.language(language)]
            case .lab:
                inputs = [.lab(lab.name)]
                inputs += lab.files.sorted { $0.key < $1.key }.map {
                    .labFile(path: Workspace.path(of: $0.key), contents: $0.value)
                }
            case .line(let text), .word(let text):
                guard let line = bytes(text).map({ String(decoding: $0, as: UTF8.self) }) else {
                    return false
                }
                inputs = [entry.input == .line(text) ? .line(line) : .word(line)]
            case .editor(let edit):
                let texts = edit?.lines.compactMap(bytes) ?? []
                guard texts.count == edit?.lines.count ?? 0 else { return false }
                edits.append { edit?.applied(to: $0, texts: texts) }
            }
            recording.entries += inputs.map {
                InputLogEntry(instant: entry.instant, terminal: entry.terminal, input: $0)
            }
        }
        return true
    }
}
