import Labs
import Encoding
import Evidence
import Foundation
import Grading
import Simulation
import UserFiles

/// The files of one learner's hand-ins for one lab.
///
/// ```
/// attempts/Ann/03/0001_3-of-15-points_1-steps.txt
/// attempts/Ann/03/0002_15-of-15-points_5-steps.txt
/// hand-ins/Ann/03.txt      a copy of the best attempt, for `kubarium grade`
/// ```
/// **Invariants**
/// 1. An attempt's file is never replaced or removed. The file name is the only record of the attempt's original score.
/// 2. The file in `hand-ins` is replaced only if an attempt has the same content. Any other file
///    there, such as one that the teacher has put there, must first be judged and added as an attempt.
struct HandIns: Hashable, Sendable {
    /// The state of the learner's file in `hand-ins`.
    enum Standing: Equatable {
        case missing
        case best(Score)
        /// The file has this content, which matches none of the attempts.
        case unjudged([UInt8])
    }

    private struct KeptProof {
        let number: Int
        let score: Score

        var name: String {
            "\(padded(number, 4))_\(score.points)-of-\(score.most)-points_\(score.steps)-steps"
                + (score.understood > 0 ? "_\(score.understood)-understood.txt" : ".txt")
        }
    }

    let classFolder: PrivateFolder
    let learner: String
    let lab: LabKey

    /// Returns a `HandIns` for each lab for which `learner` has a file.
    static func all(of learner: String, in classFolder: PrivateFolder) -> [HandIns] {
        let names = ["attempts", "hand-ins"].flatMap {
            classFolder.folder($0).folder(learner).names
        }
        return Set(names.compactMap { LabKey($0.droppingSuffix(".txt")) }).sorted().map {
            HandIns(classFolder: classFolder, learner: learner, lab: $0)
        }
    }

    /// Saves `proof` as an attempt, unless an identical attempt exists.
    func add(_ proof: [UInt8], score: Score) throws(FileProblem) {
        let earlier = attempts
        if try isKept(proof, among: earlier.filter { $0.score == score }) { return }
        try attemptFolder.add(proof, from: (earlier.last?.number ?? 0) + 1) {
            KeptProof(number: $0, score: score).name
        }
    }

    /// Whether an attempt has this content.
    func has(_ proof: [UInt8]) -> Bool { (try? isKept(proof, among: attempts)) == true }

    /// Tells `kubarium grade` that the teacher has accepted `proof`, regardless of the proof's seed.
    func vouch(for proof: String) throws(FileProblem) {
        let all = classFolder.folder("hand-ins")
        let line = AcceptedProofs.line(for: proof, at: "\(learner)/\(gradedName)")
        let earlier = try all.read(HandInFile.acceptedProofs) ?? []
        try all.write(earlier + Array((line + "\n").utf8), to: HandInFile.acceptedProofs)
    }

    /// Puts the best attempt into `hand-ins`, unless an unjudged file is there.
    ///
    /// Attempts are compared by the points that they earn in `today`, the current version of the lab.
    func settle(in today: Lab?) throws(FileProblem) -> Standing {
        let attempts = attempts
        let present = try gradedFolder.read(gradedName)
        let scored = attempts.map { (name: $0.name, score: score(of: $0, in: today)) }
        // If scores are equal, choose the newest attempt, because it has the most work on the unfinished step.
        guard let best = scored.reversed().max(by: { $1.score.beats($0.score) }),
            let proof = try attemptFolder.read(best.name)
        else { return present.map(Standing.unjudged) ?? .missing }
        if present == proof { return .best(best.score) }
        if let present, try !isKept(present, among: attempts) { return .unjudged(present) }
        try gradedFolder.make()
        var keeper = FileKeeper(cause: "kubarium class")
        try keeper.write(proof, to: gradedFolder.place(gradedName), superseding: present)
        return .best(best.score)
    }

    /// Returns the score in the attempt's file name. If the lab has changed, recomputes the points for `today`.
    private func score(of attempt: KeptProof, in today: Lab?) -> Score {
        let then = attempt.score
        // A refused proof earns no points, regardless of the points in its seal.
        guard let today, then.points > 0, let proof = try? attemptFolder.read(attempt.name),
            let seal = Seal(in: String(decoding: proof, as: UTF8.self)),
            seal.version != today.version || then.most != today.points
        else { return then }
        return Score(
            points: seal.points(in: today), most: today.points, steps: then.steps,
            understood: then.understood)
    }

    private var gradedFolder: PrivateFolder { classFolder.folder("hand-ins").folder(learner) }
    private var gradedName: String { lab.fileName + ".txt" }
    private var attemptFolder: PrivateFolder {
        classFolder.folder("attempts").folder(learner).folder(lab.fileName)
    }

    /// The saved attempts, oldest first.
    private var attempts: [KeptProof] {
        attemptFolder.names.compactMap { name -> KeptProof? in
            let numbers = name.split { !$0.isNumber }.compactMap { Int($0) }
            guard (4...5).contains(numbers.count) else { return nil }
            let score = Score(
                points: numbers[1], most: numbers[2], steps: numbers[3],
                understood: numbers.dropFirst(4).first ?? 0)
            let attempt = KeptProof(number: numbers[0], score: score)
            return attempt.name == name ? attempt : nil
        }.sorted { $0.number < $1.number }
    }

    private func isKept(_ proof: [UInt8], among attempts: [KeptProof]) throws(FileProblem) -> Bool {
        for attempt in attempts.reversed() {
            if try attemptFolder.read(attempt.name) == proof { return true }
        }
        return false
    }
}
