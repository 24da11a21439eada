import Grading
import SavedWork
import Session
import API
import Drills
import Labs
import Phrases
import Tutor
import UserFiles

/// Receives the proofs that sessions send, and tracks each learner's points.
///
/// Judging takes seconds, so the caller judges each `nextCase()` in the background, and passes the
/// result to `close(_:score:)`.
///
/// - Invariant: A learner is told that a lab is handed in only after the hand-in is on disk. A hand-in that cannot be
///   saved waits for `retry()`. After a restart, `collect` finds it in the seat's folder.
struct HandInCollector {
    /// A file in `hand-ins` whose points are not known.
    struct Case: Sendable {
        let handIns: HandIns
        let proof: [UInt8]
    }

    /// A proof from a seat, with the points that the seat's session awarded for it.
    private struct Delivery {
        let handIns: HandIns
        let proof: [UInt8]
        let score: Score

        init(_ proof: String, score: Score, to handIns: HandIns) {
            self.handIns = handIns
            self.proof = Array(RecordingText.naming(handIns.learner, in: proof).utf8)
            self.score = score
        }

        init(_ judged: Case, score: Score) {
            handIns = judged.handIns
            proof = judged.proof
            self.score = score
        }
    }

    private let folder: PrivateFolder
    private let library: LabLibrary?
    /// The score of the best attempt, by learner and then by lab. A score is nil while it is unknown.
    private var scores: [String: [LabKey: Score?]] = [:]
    private var waiting: [HandIns] = []
    /// For each learner and lab, the best delivery that could not be saved.
    private var unsaved: [Delivery] = []
    /// The hand-ins whose files could not be read, written or judged. `retry()` processes them again.
    private var postponed: [HandIns] = []
    /// The postponed hand-ins that have been reported to the teacher.
    private var reported: Set<HandIns> = []
    /// What the teacher has not been told yet.
    private var news: [Phrase] = []

    /// Reads the hand-ins of `learners`, and finishes any update of those files that a crash interrupted.
    init(classFolder: String, learners: [String], library: LabLibrary? = nil) {
        folder = PrivateFolder(classFolder)
        self.library = library
        let all = learners.flatMap { HandIns.all(of: $0, in: folder) }
        let labs = Dictionary(uniqueKeysWithValues: Set(all.map(\.lab)).map { ($0, lab($0)) })
        for handIns in all { settleOrPostpone(handIns, in: labs[handIns.lab] ?? nil) }
    }

    /// Returns `[{lab, points, of}]` for the pages. Points that are not known yet are omitted.
    func points(of learner: String) -> Value {
        .array(
            scores[learner, default: [:]].sorted { $0.key < $1.key }.map { lab, score in
                var entry: Value = ["lab": lab.value]
                entry["points"] = score.map { Value(count: $0.points) }
                entry["of"] = score.map { Value(count: $0.most) }
                return entry
            })
    }

    /// Handles a `proof` message from `PageFeed`. Returns the reply to the learner, if any.
    ///
    /// An automatic hand-in gets a reply only if it fails or has full points.
    mutating func receive(_ message: Value, from learner: String, closed: [ClosedLab] = [])
        -> Phrase?
    {
        guard let lab = LabKey(message["lab"]) else {
            return Phrase("Open a lab first; then you can hand it in.", "请先打开一个实验，然后才能提交。")
        }
        guard closed[lab: lab] == nil else {
            return Phrase(
                "This work is not handed in: your teacher has closed the hand-ins of lab \(lab). "
                    + "It stays in your seat, and is handed in if your teacher opens them again.",
                "这份成果没有提交：老师已截止实验 \(lab) 的提交。它会保留在你的座位中；如果老师重新开放提交，它会被自动提交。")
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
        do { standing = try save(Delivery(proof, score: score, to: handIns)) } catch {
            return Phrase(
                "Lab \(lab) is not handed in yet, because the teacher's machine could not save it: \(error). "
                    + "Your teacher has been told, and the class keeps trying.",
                "实验 \(lab) 还没有提交，因为老师的电脑无法保存它：\(error)。老师已收到通知，课堂会继续重试。")
        }
        guard message["isAsked"].bool == true || score.points == score.most else { return nil }
        let receipt = Self.receipt(for: score, in: lab)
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

    private static func receipt(for score: Score, in lab: LabKey) -> Phrase {
        Phrase(
            "Lab \(lab) is handed in: \(score).", "实验 \(lab) 已提交：\(score.points)/\(score.most) 分。")
    }

    /// Collects the work on unfinished steps from `seat`, and each proof that scores higher than the current hand-in.
    mutating func collect(
        from seat: SeatFolder, of learner: String, menu: LabMenu, closed: [ClosedLab]
    ) {
        for name in seat.assignedLabs {
            let task = DrillName(name).map { LabKey.name($0.description) }
            guard let key = task ?? menu.key(ofLabCalled: name) else { continue }
            let handIns = HandIns(classFolder: folder, learner: learner, lab: key)
            func take(_ work: SeatFolder.Work?, if isWanted: ((Int, Int), (Int, Int)) -> Bool) {
                let known = (scores[learner]?[key] ?? nil).map { ($0.points, $0.steps) }
                guard let work, isWanted((work.points, work.steps), known ?? (-1, 0)),
                    let proof = work.text(),
                    let most = task == nil ? lab(key)?.points : Drill.points
                else { return }
                let score = Score(points: work.points, most: most, steps: work.steps)
                saveOrRetry(Delivery(proof, score: score, to: handIns))
            }
            let count = closed[lab: key].map { $0.proofCounts[learner] ?? 0 }
            // In an exam, also take a proof with equal points: the proof after extra time has the final feedback.
            take(seat.bestWork(of: name, amongFirst: count ?? .max)) {
                task == nil ? $0 > $1 : $0 >= $1
            }
            if count == nil, task == nil { take(seat.openWork(of: name), if: >=) }
        }
    }

    /// Saves a proof uploaded by the teacher, if the judge's `reply` gives it points. Returns a
    /// message for the teacher.
    mutating func accept(_ proof: HomeProof, of learner: String, reply: JudgeReply?)
        -> Phrase
    {
        let key = proof.lab
        var reason = Phrase("")
        if case .score(_, let text?) = reply { reason = Phrase(" (\(text))") }
        guard case .score(let score, _) = reply, score.points > 0 else {
            return Phrase(
                "The proof of lab \(key) earns no points, so it was not added for \(learner).",
                "这份实验 \(key) 的证明没有得分，所以没有为 \(learner) 添加。") + reason
        }
        let handIns = HandIns(classFolder: folder, learner: learner, lab: key)
        let standing: HandIns.Standing
        do {
            try handIns.vouch(for: proof.text)
            try handIns.add(Array(proof.text.utf8), score: score)
            standing = try settle(handIns, in: lab(key))
        } catch {
            return Phrase(
                "The proof for \(learner) could not be saved: \(error). Add it again when that is repaired.",
                "\(learner) 的证明无法保存：\(error)。请在问题解决后重新添加。")
        }
        var notice =
            Phrase(
                "Added for \(learner): lab \(key), \(score).",
                "已为 \(learner) 添加：实验 \(key)，\(score.points)/\(score.most) 分。") + reason
        if case .best(let best) = standing, best.points > score.points {
            notice =
                notice
                + Phrase(
                    " An earlier hand-in with \(best) counts.",
                    "以之前 \(best.points)/\(best.most) 分的那次提交为准。")
        }
        guard let name = proof.otherName else { return notice }
        return notice + Phrase(" The name in the proof was “\(name)”.", "证明中的名字是“\(name)”。")
    }

    // MARK: - What cannot be saved

    /// - Throws: If `delivery` cannot be written. `retry()` then tries to save it again.
    private mutating func save(_ delivery: Delivery) throws(FileProblem) -> HandIns.Standing {
        let handIns = delivery.handIns
        do {
            if !handIns.has(delivery.proof) {
                try handIns.add(delivery.proof, score: delivery.score)
            }
            return try settle(handIns, in: lab(handIns.lab))
        } catch {
            if let index = unsaved.firstIndex(where: { $0.handIns == handIns }) {
                if !unsaved[index].score.beats(delivery.score) { unsaved[index] = delivery }
                throw error
            }
            unsaved.append(delivery)
            news.append(
                Phrase(
                    "The hand-in of \(handIns.learner) for lab \(handIns.lab) could not be saved in \(folder.path): \(error). "
                        + "The class keeps trying; free some space before you end it.",
                    "\(handIns.learner) 提交的实验 \(handIns.lab) 无法保存到 \(folder.path)：\(error)。课堂会继续重试；请在结束课堂之前腾出空间。"
                ))
            throw error
        }
    }

    /// Saves `delivery`. Errors are ignored here, because `save` reports them to the teacher and `retry()` tries again.
    private mutating func saveOrRetry(_ delivery: Delivery) { _ = try? save(delivery) }

    /// Postpones `handIns` until `retry()`, and reports the cause to the teacher once.
    mutating func postpone(_ handIns: HandIns, because error: any Error) {
        postponed.append(handIns)
        guard reported.insert(handIns).inserted else { return }
        news.append(
            Phrase(
                "The points of \(handIns.learner) for lab \(handIns.lab) are not known yet: \(error). The class keeps trying.",
                "\(handIns.learner) 的实验 \(handIns.lab) 的得分暂时未知：\(error)。课堂会继续重试。"))
    }

    private mutating func settleOrPostpone(_ handIns: HandIns, in today: Lab?) {
        do { _ = try settle(handIns, in: today) } catch { postpone(handIns, because: error) }
    }

    /// Retries the failed saves. Returns a notice for each learner whose hand-in is now saved.
    mutating func retry() -> [(learner: String, notice: Phrase)] {
        var notices: [(learner: String, notice: Phrase)] = []
        for handIns in exchange(&postponed, with: []) {
            settleOrPostpone(handIns, in: lab(handIns.lab))
        }
        for delivery in unsaved {
            guard (try? save(delivery)) != nil else { continue }
            let handIns = delivery.handIns
            unsaved.removeAll { $0.handIns == handIns }
            notices.append((handIns.learner, Self.receipt(for: delivery.score, in: handIns.lab)))
            news.append(
                Phrase(
                    "The hand-in of \(handIns.learner) for lab \(handIns.lab) is saved now.",
                    "\(handIns.learner) 提交的实验 \(handIns.lab) 现已保存。"))
        }
        return notices
    }

    /// Returns the messages for the teacher that have accumulated since the last call.
    mutating func takeNews() -> [Phrase] { exchange(&news, with: []) }

    func unsavedLabs(of learner: String) -> [LabKey] {
        unsaved.filter { $0.handIns.learner == learner }.map(\.handIns.lab)
    }

    /// A warning that some hand-ins are unsaved and so would not be graded. Nil if all hand-ins are saved.
    var unsavedWarning: Phrase? {
        let missing = unsaved.map(\.handIns) + postponed
        guard !missing.isEmpty else { return nil }
        let names = Set(missing.map(\.learner)).sorted().joined(separator: ", ")
        return Phrase(
            "These grades lack hand-ins that could not be saved, of: \(names).",
            "这份成绩缺少以下学员未能保存的提交：\(names)。")
    }

    // MARK: - Files whose points are not known

    /// The next file to judge.
    mutating func nextCase() -> Case? {
        while let handIns = waiting.popLast() {
            do {
                if case .unjudged(let proof) = try handIns.settle(in: lab(handIns.lab)) {
                    return Case(handIns: handIns, proof: proof)
                }
            } catch { postpone(handIns, because: error) }
        }
        return nil
    }

    /// Saves the judged file as an attempt, and makes the best attempt the hand-in.
    mutating func close(_ judged: Case, score: Score) {
        reported.remove(judged.handIns)
        saveOrRetry(Delivery(judged, score: score))
    }

    /// Returns the current version of the lab. Returns nil for a drill, whose points never change.
    private func lab(_ key: LabKey) -> Lab? {
        DrillName(key.description) == nil ? try? library?.lab(key.description) : nil
    }

    private mutating func settle(_ handIns: HandIns, in today: Lab?) throws(FileProblem)
        -> HandIns.Standing
    {
        let learner = handIns.learner
        let lab = handIns.lab
        // If the files cannot be read, the pages show that the points are not known.
        scores[learner, default: [:]].updateValue(nil, forKey: lab)
        waiting.removeAll { $0 == handIns }
        let standing = try handIns.settle(in: today)
        switch standing {
        case .missing: scores[learner]?.removeValue(forKey: lab)
        case .best(let score): scores[learner]?[lab] = score
        // The last entry is judged first, so a new hand-in does not wait for all earlier ones.
        case .unjudged: waiting.append(handIns)
        }
        return standing
    }
}
