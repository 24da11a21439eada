import Session
import Encoding
import Phrases
import UserFiles

/// Finds and reads the labs of teachers' courses.
extension LabLibrary {
    /// The environment variable that lists course folders, one on each line. If the variable is
    /// set, the courses stored by `course add` are ignored.
    package static let coursesVariable = "KUBARIUM_COURSES"

    /// The courses that can be read, and an error for each course that cannot. If two courses have
    /// the same name, only the first is returned.
    package var courses: (all: [Course], problems: [LabError]) {
        var all = looseScenario.map { [Course(looseScenario: $0)] } ?? []
        var problems = [LabError]()
        for path in coursePaths where RealFile(path).exists {
            do {
                let course = try course(at: path)
                if !all.contains(where: { $0.name == course.name }) { all.append(course) }
            } catch { problems.append(error) }
        }
        return (all, problems)
    }

    private func course(at path: String) throws(LabError) -> Course {
        let isAdded = addedCoursePaths.contains { RealFile($0).realPath == RealFile(path).realPath }
        return try Course(path: path, formats: isAdded ? formats : nil)
    }

    /// - Throws: If a lab of `course` has a text file that is not UTF-8. The error names the file.
    package func requireUTF8(in course: Course) throws(LabError) {
        let errors = readableLabs(of: course).faults.map(\.error)
        guard let error = errors.first(where: \.isEncodingError) else { return }
        throw LabError(error.description.replacing(course.folder.path + "/", with: ""))
    }

    /// Returns the built-in labs, then the labs of each course, and the errors of unreadable labs.
    package func allLabs() -> (labs: [Lab], faults: [UnreadableLab]) {
        var (labs, faults) = readableLabs()
        let courses = courses
        faults += courses.problems.map { UnreadableLab(error: $0) }
        for course in courses.all {
            let read = readableLabs(of: course)
            labs += read.labs
            faults += read.faults
        }
        return (labs, faults)
    }

    /// The short name of each lab, such as `3` or `storage/1`. The labs are not parsed for this
    /// list.
    package var labels: [String] {
        names.compactMap { Int($0.prefix(while: \.isNumber)).map(String.init) }
            + courses.all.flatMap { course in
                course.contents.entries.map { "\(course.name)/\($0.number)" }
            }
    }

    package func readableLabs(of course: Course) -> (labs: [Lab], faults: [UnreadableLab]) {
        let (entries, problems) = course.contents
        var labs = [Lab]()
        var faults = problems.map { UnreadableLab(error: $0) }
        for entry in entries {
            do { labs.append(try lab(entry, of: course)) } catch {
                faults.append(UnreadableLab(error: error))
            }
        }
        return (labs, faults)
    }

    /// Returns all labs in the same course as `lab`, or the built-in labs if `lab` belongs to no
    /// course.
    package func siblings(of lab: Lab?) -> [Lab] {
        guard let name = lab?.course?.name else { return readableLabs().labs }
        return courses.all.first { $0.name == name }.map { readableLabs(of: $0).labs } ?? []
    }

    /// Returns the readable lab with the next higher number in the same course, or among the
    /// built-in labs.
    package func lab(after lab: Lab) -> Lab? {
        guard lab.course == nil else { return siblings(of: lab).first { $0.number > lab.number } }
        for name in names where Self.number(name) ?? 0 > lab.number {
            if let next = try? self.lab(named: name) { return next }
        }
        return nil
    }

    /// Returns the course's lab with the name `word`, such as `storage.01-claims`,
    /// `storage/01-claims` or `storage/1`. Returns nil if `word` does not have one of these forms.
    func courseLab(_ word: String) throws(LabError) -> Lab? {
        guard let cut = word.firstIndex(where: { $0 == "." || $0 == "/" }), cut > word.startIndex
        else { return nil }
        let name = String(word[..<cut])
        let rest = String(word[word.index(after: cut)...])
        guard let course = courses.all.first(where: { $0.name == name }) else {
            throw LabError(
                name == "scenario"
                    ? "\(word) is a scenario outside any course; name its folder, for grade with --lab"
                    : "there is no lab \(word), and no course \(name); `kubarium course add` adds one"
            )
        }
        let entries = course.contents.entries
        let slug = Course.slug(rest, most: 80)
        guard
            let entry = entries.first(where: { $0.number == Int(rest) })
                ?? entries.first(where: { $0.slug == slug })
        else {
            throw LabError(
                "the course \(name) has no lab \(rest); `kubarium course list \(name)` lists its labs"
            )
        }
        return try lab(entry, of: course)
    }

    /// Adds the course or scenario at `path` to a copy of this library.
    ///
    /// - Returns: The copy, the names of the labs at or below `path`, and the errors in the
    ///   course's list of labs.
    package func including(folder path: String) throws(LabError) -> (
        library: LabLibrary, names: [String], problems: [LabError]
    ) {
        var library = self
        let real = RealFile(path).realPath ?? path
        let course: Course
        if let root = Course.root(around: real)
            ?? coursePaths.compactMap({ RealFile($0).realPath }).first(where: {
                (real + "/").hasPrefix($0 + "/")
            })
        {
            course = try self.course(at: root)
        } else if RealFile(real + "/index.json").exists {
            course = Course(looseScenario: real)
        } else {
            course = try self.course(at: real)
        }
        if course.isLoose {
            library.looseScenario = real
        } else {
            library.coursePaths.insert(course.folder.path, at: 0)
        }
        if !coursePaths.compactMap({ RealFile($0).realPath }).contains(course.folder.path) {
            library.namedFolder = path
        }
        let (entries, problems) = course.contents
        let below = entries.filter { (course.folder.path(of: $0.path) + "/").hasPrefix(real + "/") }
        if below.isEmpty {
            throw problems.first
                ?? LabError(
                    "\(path) holds neither a scenario (index.json) nor a course (labs/NN-name)")
        }
        return (library, below.map(course.name(of:)), problems)
    }

    /// Returns the path of the lab whose number or name is `word`. The lab is looked up in the
    /// course that contains `path`.
    package func folder(ofLab word: String, around path: String) -> String? {
        guard let root = Course.root(around: path),
            let course = try? course(at: root)
        else {
            return nil
        }
        return course.contents.entries.first { $0.number == Int(word) || $0.slug == word }
            .map { course.folder.path(of: $0.path) + ($0.kind == .recorded ? ".txt" : "") }
    }

    private func lab(_ entry: Course.Entry, of course: Course) throws(LabError) -> Lab {
        var lab =
            switch entry.kind {
            case .lab:
                try lab(named: String(entry.path.dropFirst("labs/".count)), in: course.folder)
            case .lesson: try lab(lessonAt: entry.path, in: course.folder)
            case .recorded:
                try lab(recordedAs: entry.path, transcript: entry.path + ".txt", in: course.folder)
            case .scenario:
                try ScenarioReader(entry.path, in: course.folder, Texts(language)).lab {
                    profile($0)
                }
            case .moment: try Moment.lab(entry.path, in: course.folder, self)
            }
        lab.name = course.name(of: entry)
        lab.number = entry.number
        lab.title = entry.title ?? lab.title
        lab.title = lab.title.withoutControlCharacters
        lab.course = Lab.CoursePlace(
            name: course.name, title: course.title, kind: entry.kind,
            folder: course.folder.path(of: entry.path),
            label: course.isLoose
                ? Self.quoted(namedFolder ?? "") : "\(course.name)/\(entry.number)")
        return withKnownVersions(lab)
    }

    /// Quotes `path` for a shell, if necessary.
    package static func quoted(_ path: String) -> String {
        path.allSatisfy { $0.isLetter || $0.isNumber || "/._-".contains($0) }
            ? path : "'" + path.replacing("'", with: "'\\''") + "'"
    }
}
