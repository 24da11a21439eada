import Cluster
import Evidence
import Judging
import Labs
import Phrases
import Session
import Simulation
import Tutor
import Userland

/// Converts text copied from a terminal in releases 3 to 5 into the proof that the same release
/// would have written. The text's `## stamp` lines (`Stamp`) provide the data.
struct StampedScreen {
    /// A decoded stamp, with its row in the copied text and a reference to the preceding stamp.
    private struct PlacedStamp {
        let stamp: Stamp
        let row: Int
        /// The checksum and time that are needed to decode the next stamp.
        let link: Stamp.Link
        /// The index of the preceding stamp of the same attempt; nil for the attempt's first stamp.
        let parent: Int?
    }

    /// The learner's inputs and file edits, as recovered from the stamps.
    private struct Work {
        /// The learner's inputs. The files that an editor saved, and the files that the lab
        /// provides, are added later.
        var entries: [InputLogEntry] = []
        /// One function for each time that the learner opened an editor. The function takes the
        /// opened file's content, and returns the saved content.
        var edits: [@Sendable ([UInt8]) -> [UInt8]?] = []
    }

    /// The maximum number of rows between the beginning of a stamp and the heading that names the
    /// stamp's step.
    private static let maxRowsToHeading = 100

    private let rows: ScreenRows

    /// Returns nil if the text `copied` has no `## stamp` line.
    init?(_ copied: String) {
        guard copied.contains(Stamp.mark) else { return nil }
        rows = ScreenRows(copied)
    }

    /// Returns a label that lists labs from `names`. A lab is listed if the text has the first stamp of an attempt
    /// at that lab.
    func label(among names: [String]) -> HandInLabel {
        let encoded = rows.encodedStamps
        var label = HandInLabel()
        for name in names.sorted() {
            let link = Stamp.Link(lab: name)
            let stamps = encoded.compactMap { StampReader.read($0.bytes, after: link)?.stamp }
            if stamps.isEmpty { continue }
            let checksums = stamps.compactMap(\.result?.seedChecksum)
            label.labs.append(name)
            label.fitsSeed = { [fitsOtherLab = label.fitsSeed] in
                checksums.isEmpty || checksums.contains(Stamp.checksum(seed: $0))
                    || fitsOtherLab?($0) == true
            }
        }
        label.openedLabs = Set(label.labs)
        return label
    }

    /// Returns the proof of the attempt at `lab` with the most finished steps.
    ///
    /// - Returns: Nil if the text has no stamps of `lab`, lacks a line that a stamp refers to, or
    ///   shows finished steps after the last stamp. The caller then judges the text by running its
    ///   commands again.
    func proof(of lab: Lab, in library: LabLibrary?) -> String? {
        let chain = longestChain(in: lab)
        let headings = rows.lines.compactMap(ScreenHeading.init)
        guard let newest = chain.last?.stamp,
            newest.steps
                >= headings.finishedSteps(
                    of: lab, count: newest.result?.stepCount ?? lab.steps.count)
        else { return nil }
        var work = Work()
        for placed in chain {
            guard let more = self.work(of: placed, in: lab) else { return nil }
            work.entries += more.entries
            work.edits += more.edits
        }
        let release = newest.release
        // Stamps do not contain the lab's files. Take the files from the version of the lab that
        // the work is judged against. If that version cannot be restored, grading reports the error
        // later.
        let original = release.hasSeals ? nil : try? library?.labWithOriginalGoals(lab, of: release)
        let judged = original ?? lab
        var recording = Self.emptyRecording(for: newest, in: judged)
        recording.entries = Self.addingFiles(of: judged, to: work.entries)
        if !work.edits.isEmpty {
            recording.entries = Self.entries(
                of: recording, edits: work.edits, release: release, in: judged, library)
        }
        var proof = RecordingText(recording, seal: seal(of: chain, in: lab)?.lines ?? [])
        proof.release = release.number
        return proof.rendered
    }

    // MARK: - Reading the stamps

    /// Returns the stamps of the attempt with the most finished steps, in order. If two attempts
    /// have equally many steps, the later attempt is used.
    private func longestChain(in lab: Lab) -> [PlacedStamp] {
        var all: [PlacedStamp] = []
        for (row, bytes) in rows.encodedStamps {
            for parent in all.indices.reversed().map(Optional.some) + [nil] {
                let start = parent.map { all[$0].link } ?? Stamp.Link(lab: lab.name)
                guard let (stamp, link) = StampReader.read(bytes, after: start) else { continue }
                all.append(PlacedStamp(stamp: stamp, row: row, link: link, parent: parent))
                break
            }
        }
        let last = all.indices.max { (all[$0].stamp.steps, $0) < (all[$1].stamp.steps, $1) }
        guard let last else { return [] }
        return sequence(first: last) { all[$0].parent }.reversed().map { all[$0] }
    }

    /// Recovers the inputs of one stamp, by looking up its typed lines in the copied text. Returns
    /// nil if the text lacks one of those lines.
    private func work(of placed: PlacedStamp, in lab: Lab) -> Work? {
        func bytes(of text: Stamp.Text) -> [UInt8]? { rows.line(text, above: placed.row) }
        var work = Work()
        for entry in placed.stamp.entries {
            let input: SessionInput
            switch entry.input {
            case .complete(let complete): input = complete
            case .lab: input = .lab(lab.name)
            case .line(let text):
                guard let line = bytes(of: text) else { return nil }
                input = .line(String(decoding: line, as: UTF8.self))
            case .word(let text):
                guard let line = bytes(of: text) else { return nil }
                input = .word(String(decoding: line, as: UTF8.self))
            case .editor(let edit):
                let texts = edit?.lines.compactMap(bytes) ?? []
                guard texts.count == edit?.lines.count ?? 0 else { return nil }
                work.edits.append { edit?.applied(to: $0, texts: texts) }
                continue
            }
            work.entries.append(
                InputLogEntry(instant: entry.instant, terminal: entry.terminal, input: input))
        }
        return work
    }

    // MARK: - The recording

    private static func emptyRecording(for stamp: Stamp, in lab: Lab) -> SessionRecording {
        var recording = SessionRecording(seed: seed(of: stamp, in: lab), pace: stamp.pace)
        recording.profile = lab.profile
        recording.nodeCount = lab.profile?.topology.nodes.count ?? recording.nodeCount
        recording.etcdMembers = lab.etcdMembers
        // Restore the used hints and solutions only if the lab's version is the same, because a
        // stamp stores them as indices into the lab's list.
        if stamp.result?.version ?? lab.version == lab.version {
            recording.spent = lab.availableHelp.enumerated()
                .filter { stamp.usedHelp.contains($0.offset) }.map { $0.element.key(in: lab) }
                .sorted()
        }
        return recording
    }

    /// Returns the seed with which the stamp's session is replayed. This is normally the seed of
    /// `lab`.
    ///
    /// A stamp stores only a checksum of its seed. If `lab` has a learner's personal seed and the
    /// checksum does not match, the text comes from another learner. The result is then the
    /// smallest seed with that checksum, so that grading reports the wrong seed.
    private static func seed(of stamp: Stamp, in lab: Lab) -> UInt64 {
        guard lab.hasLearnersSeed, let checksum = stamp.result?.seedChecksum,
            checksum != Stamp.checksum(seed: lab.seed)
        else { return lab.seed }
        return (0..<UInt64(1 << 20)).first { Stamp.checksum(seed: $0) == checksum } ?? ~lab.seed
    }

    /// Inserts one entry for each of the lab's files, at the position where a real session records
    /// them. That is after the entry that opens the lab, and after any Ctrl-C that interrupted the
    /// lab's set-up.
    private static func addingFiles(of lab: Lab, to entries: [InputLogEntry]) -> [InputLogEntry] {
        guard let opening = entries.firstIndex(where: { $0.input == .lab(lab.name) }) else {
            return entries
        }
        let end = entries[(opening + 1)...].prefix { $0.input == .interrupt }.endIndex
        let files = lab.files.sorted { $0.key < $1.key }.map { name, contents in
            InputLogEntry(
                instant: entries[end - 1].instant,
                input: .labFile(path: Workspace.path(of: name), contents: contents))
        }
        return Array(entries[..<end]) + files + Array(entries[end...])
    }

    /// Replays `recording`, and returns its entries together with the files that the learner saved
    /// in an editor.
    ///
    /// A stamp stores only the changed lines of a file. The other lines may exist only in the
    /// cluster, as with `kubectl edit`, so a replay is needed to get them.
    private static func entries(
        of recording: SessionRecording, edits: [@Sendable ([UInt8]) -> [UInt8]?],
        release: Release, in lab: Lab, _ library: LabLibrary?
    ) -> [InputLogEntry] {
        SimulationScope.run { () -> [InputLogEntry] in
            let workbench = LabWorkbench(library: library, texts: Texts(.english))
            // If the cluster cannot start, return the entries unchanged. Grading replays the proof
            // later, and reports the reason then.
            guard let core = try? TutorCore(workbench, for: recording, known: lab) else {
                return recording.entries
            }
            core.asksForAnswers = release.hasSeals
            let remaining = Locked(edits[...])
            core.session.editor.use({ request in
                remaining.withLock { $0.popFirst() }?(request.contents ?? [])
            })
            core.replay(recording.entries)
            return core.session.inputLog
        }
    }

    // MARK: - The seal

    /// Builds the proof's summary of finished steps from the last stamp of `chain`. Returns nil for
    /// release 3, whose stamps have no results.
    private func seal(of chain: [PlacedStamp], in lab: Lab) -> Seal? {
        guard let last = chain.last?.stamp, let result = last.result else { return nil }
        let names = lab.steps.map(\.name)
        var receipts: [Receipt] = []
        for (index, points) in result.points.enumerated() {
            guard let placed = chain.first(where: { $0.stamp.steps > index }) else { break }
            let shownName = rows.lines.prefix(placed.row + Self.maxRowsToHeading)
                .compactMap(ScreenHeading.init)
                .name(ofStep: index + 1, of: placed.stamp.result?.stepCount ?? result.stepCount)
            receipts.append(
                Receipt(
                    step: shownName ?? names.dropFirst(index).first ?? String(index + 1),
                    points: points, isShown: result.shownSteps.contains(index),
                    instant: placed.link.instant))
        }
        // A stamp stores only how many steps are unfinished. Assume that those are the last steps
        // of the current lab.
        let count = max(0, result.stepCount - receipts.count)
        let open = names.suffix(count).filter { name in !receipts.contains { $0.step == name } }
        var seal = Seal(
            release: last.release.number, lab: lab.name, version: result.version,
            receipts: receipts,
            openSteps: open.isEmpty && count > 0 ? [String(receipts.count + 1)] : open,
            understanding: result.understanding)
        seal.labSeed = lab.ownSeed
        return seal
    }
}
