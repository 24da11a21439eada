import Foundation
import UserFiles

/// The courses that a user has added: copies in `courses/` of the folder of state.
package struct CourseShelf: Sendable {
    private let folder: PrivateFolder

    /// Nil if there is no folder of state.
    package init?(environment: [String: String]) {
        guard let state = StateFolder.path(environment: environment) else { return nil }
        folder = PrivateFolder(state).folder("courses")
    }

    /// **Order**: by name.
    package var paths: [String] { folder.names.filter(Course.isName).map(path(of:)) }

    package func path(of name: String) -> String { folder.folder(name).path }

    /// Makes a course of `files`, called as its head says, or else `name`. An earlier one of its name stays
    /// unless it `replaces`; either way it stays whole until the new one is.
    package func add(_ files: [(path: String, bytes: [UInt8])], as name: String, replaces: Bool)
        throws(LabError) -> Course
    {
        let work = folder.folder(".new-\(getpid())")
        defer { work.removeWhole() }
        let draft = work.folder(name)
        func saving(_ body: () throws(FileProblem) -> Void) throws(LabError) {
            do { try body() } catch {
                throw LabError("the course cannot be saved in \(folder.path): \(error)")
            }
        }
        try saving { () throws(FileProblem) in try draft.fill(with: files) }
        let course = try Course(path: draft.path)
        guard !course.contents.entries.isEmpty else {
            throw LabError(
                "it holds neither a scenario (index.json) nor a lab (labs/NN-name/lab.md)")
        }
        let place = path(of: course.name)
        guard replaces || !paths.contains(place) else {
            throw LabError("there is a course \(course.name) already; --replace replaces it")
        }
        try? PrivateFolder(place).move(to: work.folder(".old"))
        try saving { () throws(FileProblem) in try draft.move(to: PrivateFolder(place)) }
        return try Course(path: place)
    }

    /// Removes Kubarium's copy. Progress and attempts stay.
    package func remove(_ name: String) throws(LabError) {
        guard paths.contains(path(of: name)) else {
            throw LabError("no course \(name) was added; `kubarium course list` lists them")
        }
        guard folder.folder(name).removeWhole() else {
            throw LabError("\(path(of: name)) cannot be removed; check its permissions")
        }
    }
}
