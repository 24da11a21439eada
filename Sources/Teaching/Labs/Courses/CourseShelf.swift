import FoundationEssentials
package import UserFiles

/// The courses that a user has added with `course add`. Each course is a copy in `courses/`, inside
/// the folder where Kubarium keeps the user's state.
package struct CourseShelf: Sendable {
    private let folder: PrivateFolder
    private let trash: Trash

    /// Returns nil if there is no state folder.
    package init?(environment: [String: String], trash: Trash = .standard) {
        guard let state = StateFolder.path(environment: environment) else { return nil }
        folder = PrivateFolder(state).folder("courses")
        self.trash = trash
    }

    /// The folders of the added courses, sorted by name.
    package var paths: [String] { folder.names.filter(Course.isName).map(path(of:)) }

    package func path(of name: String) -> String { folder.folder(name).path }

    /// The result of adding a course. If files were replaced, `kubarium restore` with the argument
    /// `trashed` restores them.
    package struct Added {
        package let course: Course
        package let trashed: String?
    }

    /// Saves `files` as a course. The course's name comes from `course.yaml`, or else from `name`.
    ///
    /// An existing course of that name is replaced only if `replaces` is true and `approve` does
    /// not throw. The old files then go to the trash. The old course stays intact until the new one
    /// is complete.
    ///
    /// - Parameter validate: Gets the new course before anything is saved, and throws to refuse it.
    package func add(
        _ files: [(path: String, bytes: [UInt8])], as name: String, replaces: Bool,
        formats: any StoredFormats, validate: (Course) throws(LabError) -> Void,
        approve: (_ old: Course, _ new: Course) throws(LabError) -> Void
    ) throws(LabError) -> Added {
        let work = folder.folder(".new-\(ProcessInfo.processInfo.processIdentifier)")
        defer { work.removeWhole() }
        let draft = work.folder(name)
        func saving(_ body: () throws(FileProblem) -> Void) throws(LabError) {
            do { try body() } catch {
                throw LabError("the course cannot be saved in \(folder.path): \(error)")
            }
        }
        try saving { () throws(FileProblem) in try draft.fill(with: files) }
        let course = try Course(path: draft.path)
        try validate(course)
        guard !course.contents.entries.isEmpty else {
            throw LabError(
                "it holds neither a scenario (index.json) nor a lab (labs/NN-name/lab.md)")
        }
        let place = folder.folder(course.name)
        let aside = work.folder(".old")
        var keeper = FileKeeper(cause: "kubarium course add --replace", trash: trash)
        if paths.contains(place.path) {
            guard replaces else {
                throw LabError("there is a course \(course.name) already; --replace replaces it")
            }
            if let old = try? Course(path: place.path, formats: formats) {
                try approve(old, course)
            }
            try saving { () throws(FileProblem) in
                try keeper.keepFiles(of: place, unlessIn: draft)
                try place.move(to: aside)
            }
        }
        do { try saving { () throws(FileProblem) in try draft.move(to: place) } } catch {
            try? aside.move(to: place)
            throw error
        }
        return Added(
            course: try Course(path: place.path), trashed: keeper.keptEntries)
    }

    /// Moves the copy of the course to the trash. Progress and attempts are kept.
    ///
    /// - Returns: The argument of `kubarium restore` that brings the course back.
    package func remove(_ name: String) throws(LabError) -> String? {
        guard paths.contains(path(of: name)) else {
            throw LabError("no course \(name) was added; `kubarium course list` lists them")
        }
        var keeper = FileKeeper(cause: "kubarium course remove \(name)", trash: trash)
        do { try keeper.keepFiles(of: folder.folder(name)) } catch {
            throw LabError("\(name) stays: \(error). Its folder is \(path(of: name))")
        }
        guard folder.folder(name).removeWhole() else {
            throw LabError("\(path(of: name)) cannot be removed; check its permissions")
        }
        return keeper.keptEntries
    }
}
