import Evidence
import Labs
import Session
import Cluster

/// Makes the stamps of one attempt.
struct Stamper {
    /// How many steps were done at the last stamp.
    private(set) var steps = 0
    /// How many entries of the recording, and how many of the editor's, the stamps have covered.
    private var (entries, edits) = (0, 0)
    private var link: Stamp.Link?
    /// Set once a stamp was left out: those after it would be of no use.
    private var isBroken = false

    /// A longer stamp would fill the screen. **Unit**: characters.
    private static let longest = 1500

    /// What is shown at the end of a step.
    enum Line {
        case stamp(String)
        /// Says why there are no more stamps.
        case refusal(String)

        var text: String {
            switch self {
            case .stamp(let text), .refusal(let text): text
            }
        }
    }

    /// The stamp for all that has come in since the last one. Nil once one has been refused.
    mutating func next(
        in session: LearnerSession, _ plan: SessionRecording, _ progress: LabProgress,
        _ seal: Seal?,
        _ texts: Texts
    ) -> Line? {
        steps = progress.stepIndex
        guard !isBroken, let lab = progress.lab, let seal else { return nil }
        // A screen cannot tell any of this.
        let refusal: String? =
            if plan.hasEarlierCluster {
                texts.noStampAfterUpdate(lab)
            } else if seal.receipts.count != steps
                || seal.receipts.contains(where: { $0.carriedFrom != nil })
            {
                texts.noStampAfterChange(lab)
            } else if !plan.options.isEmpty {
                texts.noStamp(lab, with: plan.options.asTyped)
            } else if session.inputLog[entries...].contains(where: {
                if case .editorFile = $0.input { true } else { false }
            }) {
                texts.noStampWithSecondFile(lab)
            } else {
                session.calls.inputCount > 0 ? texts.noStampWithClients(lab) : nil
            }
        if let refusal {
            isBroken = true
            return .refusal(refusal)
        }
        let keys = Set(progress.usedHelp)
        let spent = lab.availableHelp.enumerated().filter { keys.contains($1.key(in: lab)) }.map(
            \.offset)
        var stamp = Stamp(steps: steps, pace: plan.pace, spent: spent, entries: [])
        stamp.result = Stamp.Result(
            release: Release.current.number, version: lab.version,
            seed: Stamp.checksum(seed: plan.seed), stepCount: lab.steps.count,
            points: seal.receipts.map(\.points),
            shown: seal.receipts.indices.filter { seal.receipts[$0].isShown },
            understanding: seal.understanding
                ?? Understanding(understood: 0, questions: 0, hints: 0))
        for entry in session.inputLog[entries...] where !isBroken {
            guard let input = input(entry.input, session.editor) else { continue }
            stamp.entries.append(
                .init(instant: entry.instant, terminal: entry.terminal, input: input))
        }
        entries = session.inputLog.count
        var link = link ?? Stamp.Link(lab: lab.name)
        let text = stamp.text(after: &link)
        self.link = link
        isBroken = isBroken || text.utf8.count > Self.longest
        return isBroken ? .refusal(texts.noStamp(lab)) : .stamp(text)
    }

    private mutating func input(_ input: SessionInput, _ editor: SessionEditor) -> Stamp.Input? {
        switch input {
        case .told: return .told
        case .open: return .open
        case .endOfFile: return .endOfFile
        case .interrupt: return .interrupt
        case .suspend: return .suspend
        case .lab: return .lab
        case .language(let language): return .language(language)
        // Kubarium's words are spelled out: `lab 3` may stand on another screen, and `solution` must
        // count even if it is cut out.
        case .line(let line):
            return .line(Stamp.Text(Array(line.utf8), isShown: PromptWord(beginning: line) == nil))
        case .word(let line): return .word(Stamp.Text(Array(line.utf8), isShown: false))
        case .outside, .file, .labFile, .editorFile, .client, .courseTypes, .carried: return nil
        case .editor(let saved):
            edits += 1
            return .editor(saved.flatMap { edit(from: editor.openedFiles[edits - 1], to: $0) })
        }
    }

    private mutating func edit(from file: SessionEditor.Opened, to saved: [UInt8]) -> Stamp.Edit? {
        guard let difference = Stamp.Edit.difference(from: file.contents, to: saved) else {
            isBroken = true
            return nil
        }
        var edit = Stamp.Edit(removed: [], inserted: [], lines: [])
        for case .remove(let place, _, _) in difference.removals { edit.removed.append(place) }
        for case .insert(let place, let line, _) in difference.insertions {
            edit.inserted.append(place)
            edit.lines.append(Stamp.Text(line, isShown: file.isShown))
        }
        return edit
    }
}

extension Stamp.Edit {
    /// Comparing longer files takes too long. **Unit**: lines.
    private static let longestFile = 3000

    /// The lines that an edit has removed and inserted; nil if a file is too long.
    static func difference(from old: [UInt8], to new: [UInt8]) -> CollectionDifference<[UInt8]>? {
        let (old, new) = (lines(of: old), lines(of: new))
        return max(old.count, new.count) <= longestFile ? new.difference(from: old) : nil
    }

    static func lines(of file: [UInt8]) -> [[UInt8]] {
        file.split(separator: 10, omittingEmptySubsequences: false).map(Array.init)
    }

    /// `file` as the editor has saved it, where `texts` are the bytes of `lines`; nil if the edit
    /// was made on a shorter file.
    package func applied(to file: [UInt8], texts: [[UInt8]]) -> [UInt8]? {
        let gone = Set(removed)
        var lines = Self.lines(of: file).enumerated().filter { !gone.contains($0.offset) }
            .map(\.element)
        for (place, text) in zip(inserted, texts) {
            guard place <= lines.count else { return nil }
            lines.insert(text, at: place)
        }
        return Array(lines.joined(separator: [10]))
    }
}
