package import Labs
import Session

/// The summary of an attempt's results that is stored in a proof or a saved session.
///
/// ```
/// seal lab 03-downward-env 3fa9c1d2 3          the lab's name, version and default seed
/// seal total 15                                the total points of that version
/// seal step create 3 done 1678918209120000000  one finished step (`Receipt`)
/// seal open source process self                the names of the unfinished steps
/// seal understood 1 4 2                        right answers, all questions, hints used
/// seal spent 03-downward-env/!permission       help used, or a first answer (`UsedHelp`)
/// ```
/// The release and the cluster's options are in the file's header. A checksum covers the header,
/// the seal and all recorded inputs. The checksum uses no secret key, so it reveals a simple edit,
/// but a forger can compute it again.
package struct Seal: Hashable, Sendable {
    package var release: Int
    package var lab: String
    /// The version of the lab; nil if a replay computed this seal instead of reading it from a file.
    package var version: LabVersion?
    /// One record for each finished step, in the order in which the steps were finished.
    package var receipts: [Receipt]
    package var openSteps: [String]
    package var understanding: Understanding?
    /// The default seed in the lab's file when the seal was written; nil if the seed is unknown.
    package var labSeed: UInt64?
    /// The lab's total points when the seal was written; nil if the seal does not store the total.
    package var total: Int?
    /// Records which hints and solutions the learner has seen, and whether each first answer was
    /// right. Each entry is a `UsedHelp` key. `undo` does not remove these entries.
    package var spent: [String] = []

    package init(
        release: Int, lab: String, version: LabVersion?, receipts: [Receipt], openSteps: [String],
        understanding: Understanding?
    ) {
        self.release = release
        self.lab = lab
        self.version = version
        self.receipts = receipts
        self.openSteps = openSteps
        self.understanding = understanding
    }

    /// Whether the seal was written by the given `release` of Kubarium for the current version of
    /// `lab`. If so, a replay must reproduce the session exactly.
    package func isOf(_ lab: Lab, release: Int) -> Bool {
        self.release == release && version == lab.version
    }

    // MARK: - Another version of the lab

    /// Returns the index in `lab.steps` of each finished step, or nil for a step that the author
    /// has since removed.
    ///
    /// A renamed step is matched by its position. If the steps `a b c` have become `a x c`, the
    /// receipt of `b` counts for `x`.
    package func places(in lab: Lab) -> [Int?] {
        let names = lab.steps.map(\.name)
        let known = Set(receipts.map(\.step) + openSteps)
        var next = 0
        var taken = Set<Int>()
        return receipts.map { receipt in
            let isRenamed = next < names.count && !known.contains(names[next])
            guard let place = names.firstIndex(of: receipt.step) ?? (isRenamed ? next : nil),
                taken.insert(place).inserted
            else { return nil }
            next = place + 1
            return place
        }
    }

    /// Returns the release and the lab version with which the learner finished the step in
    /// `receipt`.
    package func origin(of receipt: Receipt) -> Receipt.Origin { receipt.carriedFrom ?? origin }

    /// The release and the lab version with which the seal was written.
    package var origin: Receipt.Origin { Receipt.Origin(release: release, version: version) }

    /// Returns the lab's total points at the time when the seal was written. If that total is
    /// unknown, returns the current total of `lab`.
    package func total(in lab: Lab) -> Int {
        total ?? version.flatMap { lab.knownVersions[$0] }
            ?? (openSteps.isEmpty ? receipts.reduce(0) { $0 + $1.points } : lab.points)
    }

    /// Returns the points that the finished steps earn in the current version of `lab`.
    ///
    /// If the lab's total has changed since the seal was written, the points are scaled. For
    /// example, if the total went from 10 to 5, then 4 points become 2, and a complete attempt
    /// earns 5.
    package func points(in lab: Lab) -> Int {
        let isComplete =
            openSteps.isEmpty && !receipts.isEmpty && !receipts.contains(where: \.isShown)
        return isComplete
            ? lab.points : Share(receipts.earned, of: total(in: lab)).points(of: lab.points)
    }

    /// Returns the finished steps, with their points scaled to the current total of `lab`.
    package func receipts(in lab: Lab) -> [Receipt] { receipts.earning(points(in: lab)) }

    /// Returns a copy of the seal in which a finished step is listed as unfinished if `trust`
    /// rejects the step.
    package func accepted(by trust: ReceiptTrust, in lab: Lab) -> Seal {
        var seal = self
        seal.total = total(in: lab)
        seal.receipts = []
        for receipt in receipts {
            if trust.accepts(origin(of: receipt), in: lab) {
                seal.receipts.append(receipt)
            } else {
                seal.openSteps.append(receipt.step)
            }
        }
        return seal
    }

    /// Returns the index of the step at which the learner continues, or the number of steps if the
    /// attempt is finished.
    package func openPlace(in lab: Lab) -> Int {
        let behind = places(in: lab).compactMap(\.self).max().map { $0 + 1 } ?? 0
        return min(behind, lab.steps.firstIndex { openSteps.contains($0.name) } ?? .max)
    }

    // MARK: - As text

    private enum Line: String { case lab, total, step, open, understood, spent }

    /// The seal's lines, each split into its fields, in the form that `RecordingText.seal` stores.
    package var lines: [[String]] {
        let counts = understanding.map { [$0.understood, $0.questions, $0.hints].map(String.init) }
        var all: [(Line, [String])] = [
            (.lab, [lab, version?.description ?? "", labSeed?.description ?? ""])
        ]
        if let total { all.append((.total, [String(total)])) }
        all += receipts.map { (.step, $0.words) }
        all += [(.open, openSteps), (.understood, counts ?? []), (.spent, spent)]
        return all.filter { !$0.1.isEmpty }.map { [$0.0.rawValue] + $0.1 }
    }

    /// Reads the seal from the `text` of a proof or a saved session. Returns nil if the text has no
    /// seal, or if the text was edited.
    package init?(in text: String) {
        guard let release = RecordingText.release(of: text),
            let lines = RecordingText.seal(of: text)
        else { return nil }
        func all(_ kind: Line) -> [[String]] {
            lines.filter { $0.first == kind.rawValue }.map { Array($0.dropFirst()) }
        }
        let receipts = all(.step).compactMap(Receipt.init(words:))
        guard let head = all(.lab).first, head.count == 3, receipts.count == all(.step).count,
            let version = LabVersion(parsing: head[1])
        else { return nil }
        let counts = all(.understood).joined().compactMap { UInt16($0) }.map(Int.init)
        self.init(
            release: release, lab: head[0], version: version, receipts: receipts,
            openSteps: Array(all(.open).joined()),
            understanding: counts.count == 3
                ? Understanding(understood: counts[0], questions: counts[1], hints: counts[2]) : nil
        )
        labSeed = UInt64(head[2])
        spent = Array(all(.spent).joined())
        total = all(.total).joined().first.flatMap { Int($0) }
        guard (0...Session.Defaults.mostPoints).contains(total ?? 0) else { return nil }
    }
}
