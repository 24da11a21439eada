import Drills
import FoundationEssentials
package import Labs
import Session
package import Tutor
import UserFiles

/// The data that `kubarium progress --export` copies to another machine: the progress, the
/// learner's name and class words, the results of drills, and the best proof for each lab and seed.
///
/// It is a `ProgressBook`'s file with more members:
/// ```
/// "learner": "ann", "classes": [{"learner": "ann", "word": "spring", "seed": "54914944476773"}],
/// "drills": [{"name": "drill-1-2-569f2f", "solved": true, "hints": 0}],
/// "proofs": [{"lab": "03-downward-env", "steps": 5, "points": 15, "finished": true,
///             "learnersSeed": false, "text": "kubarium-session 7\n..."}]
/// ```
package struct ProgressExport {
    private struct Proof {
        let lab: String
        var summary = Attempts.Summary()
        let points: Int
        let text: String
    }

    /// The JSON members that an export has in addition to those of a `ProgressBook`.
    private struct Members: Codable {
        struct Drill: Codable {
            let name: String
            let solved: Bool
            let hints: Int
        }

        struct Proof: Codable {
            let lab: String
            let steps: Int
            let points: Int
            let finished: Bool?
            let learnersSeed: Bool?
            let text: String
        }

        var learner: String?
        var classes: [Enrolment]?
        var drills: [Drill]?
        var proofs: [Proof]?
    }

    /// Encodes the fields of `book` and the fields of `members` into one JSON object.
    private struct File: Encodable {
        let book: ProgressBook
        let members: Members

        func encode(to encoder: any Encoder) throws {
            try book.encode(to: encoder)
            try members.encode(to: encoder)
        }
    }

    private let book: ProgressBook
    private let learner: String?
    private let enrolments: [Enrolment]
    private let drills: [DrillHistory.Outcome]
    private var proofs: [Proof] = []

    /// Exports everything in `store`. `judge` chooses the proofs, as it does for `kubarium submit`.
    package init(of store: ProgressStore, library: LabLibrary?, judge: HandIn.Judge) {
        book = store.book
        learner = store.learner
        enrolments = store.enrolments
        drills = (try? store.practice())?.drills ?? []
        for name in store.attemptedLabs {
            let attempts = Attempts(name: name, in: store)
            guard let lab = try? library?.lab(name), lab.name == name else {
                proofs += Self.unjudged(attempts, of: name)
                continue
            }
            // Export the preferred seed last. An import keeps the order, so that seed's proof
            // becomes the newest. Among seeds of the same kind, `submit` picks the one with the
            // newest proof (see `Attempts.seeds(of:)`).
            for seed in attempts.seeds(of: lab).reversed() {
                guard let best = attempts.best(of: lab, seed: seed, judge: judge)?.handIn else {
                    continue
                }
                var proof = Proof(lab: name, points: best.points, text: best.text)
                proof.summary.steps = best.steps
                proof.summary.isFinished = best.steps == lab.steps.count
                proof.summary.hasLearnersSeed = attempts.isLearners(seed)
                proofs.append(proof)
            }
        }
        // Leave out unreadable proofs, because one unreadable proof makes an import reject the
        // whole file.
        proofs.removeAll { (try? store.formats.recording($0.text)) == nil }
    }

    /// Returns the best proof of each attempt at a lab that is not installed. The proofs cannot be
    /// graded without the lab, so they are ranked by the points that the learner saw at the prompt.
    private static func unjudged(_ attempts: Attempts, of name: String) -> [Proof] {
        let byAttempt = Dictionary(grouping: attempts.proofs, by: \.attempt).sorted {
            $0.key < $1.key
        }
        return byAttempt.compactMap { number, saved in
            guard
                let last = saved.max(by: {
                    ($0.points ?? 0, $0.serial) < ($1.points ?? 0, $1.serial)
                }),
                let text = attempts.text(of: last)
            else { return nil }
            var proof = Proof(lab: name, points: last.points ?? 0, text: text)
            proof.summary = attempts.summary(of: number) ?? Attempts.Summary()
            proof.summary.steps = last.steps ?? 0
            return proof
        }
    }

    package var rendered: String {
        var members = Members(learner: learner)
        if !enrolments.isEmpty { members.classes = enrolments }
        if !drills.isEmpty {
            members.drills = drills.map {
                .init(name: $0.name, solved: $0.isSolved, hints: $0.hints)
            }
        }
        if !proofs.isEmpty {
            members.proofs = proofs.map {
                .init(
                    lab: $0.lab, steps: $0.summary.steps, points: $0.points,
                    finished: $0.summary.isFinished, learnersSeed: $0.summary.hasLearnersSeed,
                    text: $0.text)
            }
        }
        return ProgressBook.json(File(book: book, members: members))
    }

    /// - Throws: If `text` is not an export, or if one of its proofs is damaged.
    package init(parsing text: String, _ formats: any StoredFormats) throws(ProgressBook.Damage) {
        book = try ProgressBook(parsing: text)
        let members: Members
        do { members = try JSONDecoder().decode(Members.self, from: Data(text.utf8)) } catch {
            throw ProgressBook.Damage(description: "\(ProgressBook.Damage(error)); export again")
        }
        learner = members.learner
        enrolments = members.classes ?? []
        drills = (members.drills ?? []).filter { DrillName($0.name) != nil }.map {
            .init(name: $0.name, isSolved: $0.solved, hints: $0.hints)
        }
        for (index, entry) in (members.proofs ?? []).enumerated() {
            // Require that the lab's name is safe as a path, because it is used as a folder name.
            guard SafeFolder.isInside(entry.lab), !entry.lab.contains("/"),
                min(entry.steps, entry.points) >= 0,
                let recording = try? formats.recording(entry.text)
            else {
                throw ProgressBook.Damage(description: "proofs[\(index)] is damaged; export again")
            }
            var proof = Proof(lab: entry.lab, points: entry.points, text: entry.text)
            proof.summary.steps = entry.steps
            proof.summary.isFinished = entry.finished == true
            proof.summary.commands = recording.entries.count {
                if case .line = $0.input { true } else { false }
            }
            proof.summary.hasLearnersSeed = entry.learnersSeed == true
            proof.summary.isLook = true
            proofs.append(proof)
        }
    }

    /// Adds the exported progress to `store`. Each proof that `store` does not have yet becomes a
    /// new attempt.
    ///
    /// - Returns: A warning if the existing progress file was damaged.
    package func add(to store: ProgressStore) throws(ProgressStore.Failure) -> String? {
        for proof in proofs {
            let attempts = Attempts(name: proof.lab, in: store)
            if attempts.proofs.contains(where: { attempts.text(of: $0) == proof.text }) { continue }
            var summary = proof.summary
            summary.lastChange = attempts.lastChange
            let number = try attempts.save(proof.text, summary, mirror: nil, as: nil)
            try attempts.add(
                proof.text, steps: proof.summary.steps, points: proof.points, to: number)
        }
        // Keep a name or class word that was entered on this computer, rather than the imported
        // value.
        if let learner, store.learner == nil { try store.remember(learner: learner) }
        try store.remember(enrolments + store.enrolments)
        let warning = try store.merge(book)
        if drills.isEmpty { return warning }
        try store.changePractice { record in
            let known = Set(record.drills.map(\.name))
            record.drills.insert(contentsOf: drills.filter { !known.contains($0.name) }, at: 0)
        }
        return warning
    }
}
