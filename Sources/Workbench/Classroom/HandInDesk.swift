import Session
import API
import Drills
import Labs
import Phrases
import UserFiles

/// Takes the proofs that sessions send, and knows each learner's points.
///
/// Judging takes seconds, so the caller does it elsewhere: it takes `nextCase()` and reports to
/// `close(_:score:)`.
struct HandInDesk {
    /// A file in `hand-ins` whose points are not known.
    struct Case: Sendable {
        let handIns: HandIns
        let proof: [UInt8]
    }

    private let folder: PrivateFolder
    private let library: LabLibrary?
    /// **Shape**: learner to lab to the score that counts, which is nil while it is not known.
    private var scores: [String: [LabKey: Score?]] = [:]
    private var waiting: [HandIns] = []

    /// Reads what `learners` have handed in, and completes what a crash has interrupted.
    init(classFolder: String, learners: [String], library: LabLibrary? = nil) {
        (folder, self.library) = (PrivateFolder(classFolder), library)
        let all = learners.flatMap { HandIns.all(of: $0, in: folder) }
        let labs = Dictionary(uniqueKeysWithValues: Set(all.map(\.lab)).map { ($0, lab($0)) })
        for handIns in all { _ = try? settle(handIns, in: labs[handIns.lab] ?? nil) }
    }

    /// `[{lab, points, of}]` for the pages; the points are missing while they are not known.
    func points(of learner: String) -> Value {
        .array(
            scores[learner, default: [:]].sorted { $0.key < $1.key }.map { lab, score in
                var entry: Value = ["lab": lab.value]
                entry["points"] = score.map { Value(count: $0.points) }
                entry["of"] = score.map { Value(count: $0.most) }
                return entry
            })
    }

    /// Takes a `proof` message of `PageFeed`; returns what to tell the learner, if anything.
    ///
    /// A hand-in that the learner has not asked for is told only if it fails or has all points.
    mutating func receive(_ message: Value, from learner: String) -> Phrase? {
        guard let lab = LabKey(message["lab"]) else {
            return Phrase("Open a lab first; then you can hand it in.", "请先打开一个实验，然后才能提交。")
        }
        guard let proof = message["value"].string else {
            return Phrase(
                "Finish a step of lab \(lab) first; then you can hand it in.",
                "请先完成实验 \(lab) 的一个步骤，然后才能提交。")
        }
        let handIns = HandIns(classFolder: folder, learner: learner, lab: lab)
        let score = Score(
            points: message["points"].int ?? 0, most: message["of"].int ?? 0,
            steps: message["steps"].int ?? 0)
        let standing: HandIns.Standing
        do {
            try handIns.add(Array(RecordingText.naming(learner, in: proof).utf8), score: score)
            standing = try settle(handIns, in: self.lab(lab))
        } catch {
            return Phrase(
                "Lab \(lab) could not be saved on the teacher's machine: \(error). "
                    + "Tell your teacher, then hand it in again.",
                "实验 \(lab) 无法保存到老师的电脑上：\(error)。请告诉老师，然后重新提交。")
        }
        guard message["isAsked"].bool == true || score.points == score.most else { return nil }
        let receipt = Phrase(
            "Lab \(lab) is handed in: \(score).", "实验 \(lab) 已提交：\(score.points)/\(score.most) 分。")
        guard case .best(let best) = standing else {
            return receipt
                + Phrase(
                    " An earlier hand-in is not judged yet; the better one will count.",
                    "之前的一次提交还没有评分；以较好的一次为准。")
        }
        return best.points > score.points
            ? receipt
                + Phrase(
                    " Your earlier hand-in with \(best) counts.",
                    "以你之前 \(best.points)/\(best.most) 分的那次提交为准。") : receipt
    }

    /// The next file to judge.
    mutating func nextCase() -> Case? {
        while let handIns = waiting.popLast() {
            if case .unjudged(let proof)? = try? handIns.settle(in: lab(handIns.lab)) {
                return Case(handIns: handIns, proof: proof)
            }
        }
        return nil
    }

    /// Keeps the judged file as an attempt, and lets the best one count.
    mutating func close(_ judged: Case, score: Score) throws(FileProblem) {
        try judged.handIns.add(judged.proof, score: score)
        _ = try settle(judged.handIns, in: lab(judged.handIns.lab))
    }

    /// The lab as its files are now. Nil for a drill, whose points never change.
    private func lab(_ key: LabKey) -> Lab? {
        DrillName(key.description) == nil ? try? library?.lab(key.description) : nil
    }

    private mutating func settle(_ handIns: HandIns, in today: Lab?) throws(FileProblem)
        -> HandIns.Standing
    {
        let (learner, lab) = (handIns.learner, handIns.lab)
        // If the files cannot be read, the pages show that the points are not known.
        scores[learner, default: [:]].updateValue(nil, forKey: lab)
        waiting.removeAll { $0 == handIns }
        let standing = try handIns.settle(in: today)
        switch standing {
        case .missing: scores[learner]?.removeValue(forKey: lab)
        case .best(let score): scores[learner]?[lab] = score
        // The last one is judged first, so a learner who hands in does not wait for all others.
        case .unjudged: waiting.append(handIns)
        }
        return standing
    }
}
