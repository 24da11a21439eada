package import Labs
package import Tutor

/// The effects of replacing a learner's installed course by a new version.
package struct CourseUpdate {
    /// The errors in the new version of the course. They are listed only if the new version has
    /// broken a lab, or has more problems than the old version.
    package let faults: [String]
    /// The labs and steps whose removal in the new version would cost the learner points. A step is
    /// written as `LAB, step NAME`.
    package let vanishing: [String]

    package init(from old: Course, to new: Course, in library: LabLibrary, book: ProgressBook) {
        let before = library.readableLabs(of: old)
        let after = library.readableLabs(of: new)
        func faulty(_ course: Course, _ labs: [Lab]) -> Set<String> {
            Set(course.contents.entries.map(course.name(of:))).subtracting(labs.map(\.name))
        }
        let isWorse =
            !faulty(new, after.labs).isSubset(of: faulty(old, before.labs))
            || new.contents.problems.count > old.contents.problems.count
        // Remove the path of the temporary folder, which means nothing to the user.
        faults = (isWorse ? after.faults : []).map {
            $0.error.description.replacing(new.folder.path + "/", with: "")
        }
        vanishing = before.labs.filter { book.doneSteps(of: $0) > 0 }.flatMap { lab -> [String] in
            guard let successor = after.labs.first(where: { $0.name == lab.name }) else {
                return [lab.name]
            }
            guard book.points(of: successor) < min(book.points(of: lab), successor.points) else {
                return []
            }
            return lab.steps.filter { step in
                book.mark(step, of: lab) != nil
                    && !successor.steps.contains { $0.name == step.name }
            }.map { "\(lab.name), step \($0.name)" }
        }
    }
}
