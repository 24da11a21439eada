import Foundation
import LabTestSupport
import Labs
import Migration
import SavedWork
import Testing
import Tutor
import UserFiles

/// Installs, updates or removes a course for the model test, and tracks which version should be installed.
final class ShelvedCourse {
    enum Move: CaseIterable { case update, faultyUpdate, remove }

    private let learner: TestLearner
    private let shelf: CourseShelf
    /// The lab of the installed course; nil while no course is installed.
    private var lab: String?
    private var count = 0

    init(_ learner: TestLearner) throws {
        self.learner = learner
        shelf = try #require(
            CourseShelf(environment: ["KUBARIUM_STATE": learner.state], trash: learner.trash))
    }

    /// Returns the move as text.
    func change(_ move: Move) throws -> String {
        count += 1
        let old = lab
        let isFaulty = move == .faultyUpdate && lab != nil
        let new =
            "title: Version \(count)\n\(isFaulty ? "formt" : "format"): 3\n\n```step a\ndo: A.\ngoal: configmap/a is there\n```\n"
        if move == .remove {
            #expect(((try? shelf.remove("c")) != nil) == (old != nil))
            lab = nil
        } else {
            _ = try? shelf.add(
                [("labs/1-a/lab.md", Array(new.utf8))], as: "c", replaces: true,
                formats: Migrator(), validate: { _ in }
            ) {
                old, new throws(LabError) in
                let update = CourseUpdate(
                    from: old, to: new, in: learner.library, book: ProgressBook())
                if let fault = update.faults.first { throw LabError(fault) }
            }
            if !isFaulty { lab = new }
        }
        #expect(
            (try? String(contentsOfFile: shelf.path(of: "c") + "/labs/1-a/lab.md", encoding: .utf8))
                == lab)
        if let old, old != lab {
            #expect(try learner.trash.entries.map(learner.trash.contents).contains(Array(old.utf8)))
        }
        return " course \(move)"
    }
}
