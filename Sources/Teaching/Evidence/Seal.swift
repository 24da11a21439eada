package import Labs
import Session

/// The result of an attempt, as a proof, a saved session and a stamp carry it.
///
/// ```
/// seal lab 03-downward-env 3fa9c1d2 3          the lab, its version and its own seed
/// seal step create 3 done 1678918209120000000  a `Receipt`
/// seal open source process self                the steps that are left
/// seal understood 1 4 2                        questions understood, all questions, hints
/// seal spent 03-downward-env/!permission       what no `undo` gives back
/// ```
/// The release and the cluster's options are in the recording's head. A checksum covers both, and all entries.
/// It has no key, so it finds an edit, but stops no forger who computes it again.
package struct Seal: Hashable, Sendable {
    package var release: Int
    package var lab: String
    /// Nil for the work of a release without seals, whose replay has given the receipts.
    package var version: LabVersion?
    /// **Order**: as the steps were finished.
    package var receipts: [Receipt]
    package var openSteps: [String]
    package var understanding: Understanding?
    /// The seed in that version's file; nil if it is not known.
    package var labSeed: UInt64?
    /// The keys of what is `Spent`.
    package var spent: [String] = []

    package init(
        release: Int, lab: String, version: LabVersion?, receipts: [Receipt], openSteps: [String],
        understanding: Understanding?
    ) {
        (self.release, self.lab, self.version) = (release, lab, version)
        (self.receipts, self.openSteps, self.understanding) = (receipts, openSteps, understanding)
    }

    /// Whether it was made by `release` with this version of `lab`, so that its session must replay exactly.
    package func isOf(_ lab: Lab, release: Int) -> Bool {
        self.release == release && version == lab.version
    }

    // MARK: - Another version of the lab

    /// For each receipt, the place of its step in `lab`; nil if the step is gone.
    ///
    /// A step with a new name stands for the one that was in its place. If `a b c` has become `a x c`, the
    /// receipt of `b` is that of `x`.
    package func places(in lab: Lab) -> [Int?] {
        let (names, known) = (lab.steps.map(\.name), Set(receipts.map(\.step) + openSteps))
        var (next, taken) = (0, Set<Int>())
        return receipts.map { receipt in
            let isRenamed = next < names.count && !known.contains(names[next])
            guard let place = names.firstIndex(of: receipt.step) ?? (isRenamed ? next : nil),
                taken.insert(place).inserted
            else { return nil }
            next = place + 1
            return place
        }
    }

    /// The receipts with the points that their steps have in `lab`, if that earns more; otherwise as they are.
    ///
    /// If a lab of 10 points has become one of 20, the receipts of a finished attempt earn 20.
    package func receipts(in lab: Lab) -> [Receipt] {
        let points = lab.pointsOfSteps
        let today = zip(receipts, places(in: lab)).map { receipt, place in
            guard receipt.step != Receipt.part else { return receipt }
            var receipt = receipt
            receipt.points = place.map { points[$0] } ?? 0
            return receipt
        }
        return today.earned(of: lab.points) > receipts.earned(of: lab.points) ? today : receipts
    }

    /// What the receipts earn in `lab`.
    package func points(in lab: Lab) -> Int { receipts(in: lab).earned(of: lab.points) }

    /// The place of the step of `lab` at which the attempt goes on; the number of steps if it is finished.
    package func openPlace(in lab: Lab) -> Int {
        let behind = places(in: lab).compactMap(\.self).max().map { $0 + 1 } ?? 0
        return min(behind, lab.steps.firstIndex { openSteps.contains($0.name) } ?? .max)
    }

    // MARK: - As text

    private enum Line: String { case lab, step, open, understood, spent }

    /// For `RecordingText.seal`.
    package var lines: [[String]] {
        let counts = understanding.map { [$0.understood, $0.questions, $0.hints].map(String.init) }
        let all: [(Line, [String])] =
            [(.lab, [lab, version?.description ?? "", labSeed?.description ?? ""])]
            + receipts.map { (.step, $0.words) }
            + [(.open, openSteps), (.understood, counts ?? []), (.spent, spent)]
        return all.filter { !$0.1.isEmpty }.map { [$0.0.rawValue] + $0.1 }
    }

    /// The seal of a proof or a saved session. Nil if it has none, or if the text was changed.
    package init?(in text: String) {
        guard let release = RecordingText.release(of: text),
            let lines = RecordingText.seal(of: text)
        else { return nil }
        func all(_ kind: Line) -> [[String]] {
            lines.filter { $0.first == kind.rawValue }.map { Array($0.dropFirst()) }
        }
        let receipts = all(.step).compactMap(Receipt.init(words:))
        guard let head = all(.lab).first, head.count == 3, receipts.count == all(.step).count,
            let version = UInt32(head[1], radix: 16).map(LabVersion.init)
        else { return nil }
        let counts = all(.understood).joined().compactMap { UInt16($0) }.map(Int.init)
        self.init(
            release: release, lab: head[0], version: version, receipts: receipts,
            openSteps: Array(all(.open).joined()),
            understanding: counts.count == 3
                ? Understanding(understood: counts[0], questions: counts[1], hints: counts[2]) : nil
        )
        (labSeed, spent) = (UInt64(head[2]), Array(all(.spent).joined()))
    }
}
