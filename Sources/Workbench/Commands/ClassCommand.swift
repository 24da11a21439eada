package import ArgumentParser
import Foundation
import Labs
import UserFiles

/// `kubarium class`: a terminal and a cluster for each learner, in the browser.
package struct ClassCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "class", abstract: "Serve the labs to a class in the browser.")

    @Option(
        help: ArgumentHelp(
            "This machine's address in the classroom's network. Turns on TLS and the join code.",
            valueName: "address"))
    package var listen: String?
    @Option(help: "The port; 0 takes a free one.")
    package var port: UInt16 = 8080
    @Option(
        help: """
            Where the class is kept: keys, seats, hand-ins and the learners' work. By default \
            kubarium-class; inside a course, COURSE-class beside that course.
            """, completion: .directory)
    var folder: String?
    @Option(help: "How many learners may work at once.")
    package var learners: UInt8 = 60
    @Option(help: ArgumentHelp("The memory of one learner's session.", valueName: "megabytes"))
    package var memory: UInt16 = 500
    @Option(help: "How many processor seconds a learner may use at a stretch.")
    package var seconds: UInt16 = 60
    @Flag(help: "Replace the join code and the teacher's key. Learners keep their seats.")
    package var newKeys = false
    @Flag(
        help:
            "In a new class, give all learners the same clusters. By default each gets a seed of their own."
    )
    package var oneSeed = false
    @OptionGroup package var language: LanguageOptions

    package init() {}

    package func run() throws { try ServerProgram.require().teach(self) }

    /// Returns the folder of the class. The folder must be outside any course, because learners get copies of courses.
    ///
    /// A class folder inside a course is moved next to that course, where later runs of this command find it.
    ///
    /// - Throws: If `--folder` asks for a new class inside a course, or if a class cannot be moved out.
    package func folderOutsideCourse() throws(Failure) -> String {
        let wanted = folder ?? Self.defaultFolder
        let path = RealFile(wanted).absolutePath
        guard let course = Course.root(around: path) else { return wanted }
        // For example, `spring/monday/kubarium-class` becomes `spring-monday-class`.
        let names = path.dropFirst(course.count).split(separator: "/").map {
            $0 == Self.defaultFolder ? "class" : String($0)
        }
        let beside = ([course] + (names.isEmpty ? ["class"] : names)).joined(separator: "-")
        let texts = language.texts
        guard ClassFiles.isClass(path) else {
            if folder == nil || ClassFiles.isClass(beside) { return beside }
            throw Failure(texts.noClassInCourse(course, suggestion: beside))
        }
        guard path != course, Self.moveUnlessInUse(path, to: beside) else {
            throw Failure(texts.classInCourse(wanted, course))
        }
        StandardError.write("kubarium: \(texts.classMoved(wanted, to: beside))\n")
        return beside
    }

    private static let defaultFolder = "kubarium-class"

    /// Moves `folder` unless a running class has locked it, or `target` has files. Returns true on success.
    private static func moveUnlessInUse(_ folder: String, to target: String) -> Bool {
        let lock = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard lock >= 0 else { return false }
        defer { close(lock) }
        return flock(lock, LOCK_EX | LOCK_NB) == 0
            && (try? PrivateFolder(folder).move(to: PrivateFolder(target))) != nil
    }
}
