import Cluster
import Drills
package import Phrases
import Encoding
import Transcript
import UserFiles

/// Finds and reads the labs on disk. A lab has its text in `labs/NN-name/`, and its transcript in
/// `transcripts/NN-name.txt`.
package struct LabLibrary: Sendable {
    /// The folder that holds `labs` and `transcripts`.
    package let root: String
    /// The folder with Kubarium's web page and the built-in labs. This folder differs from `root`
    /// if `root` holds only a user's labs.
    package private(set) var home: String
    /// The folders of the courses. If two courses have the same name, the first one is used.
    package var coursePaths: [String] = []
    /// The folders of the courses that `course add` has stored, or the folders in `$KUBARIUM_COURSES` if that is set.
    var addedCoursePaths: [String] = []
    /// The folder of a Killercoda scenario that was opened by its path and is in no course.
    var looseScenario: String?
    /// The path of a course as the user typed it on the command line; nil if the library already
    /// included that course.
    var namedFolder: String?
    package var language: Language
    /// The path of the Markdown file or transcript of a single lab that was opened by its path.
    private var looseFile: String?
    /// The folder in which a teacher keeps additional faults for drills, from `$KUBARIUM_FAULTS`.
    package var ownFaults: String?
    /// The log of the lab versions that this user has opened; nil if no log is kept.
    var versionLog: VersionLog?
    package let formats: any StoredFormats

    package init(root: String, language: Language, formats: any StoredFormats) {
        self.root = root
        home = root
        self.language = language
        self.formats = formats
    }

    /// Creates a library with only one lab. `looseFile` is the path of that lab's Markdown file or
    /// transcript.
    package init(
        looseFile: String, language: Language, formats: any StoredFormats,
        environment: [String: String] = [:]
    ) {
        self.init(
            root: RealFile(looseFile).parent.absolutePath,
            language: language, formats: formats)
        self.looseFile = looseFile
        versionLog = VersionLog(environment: environment)
    }

    /// Finds the labs in `$KUBARIUM_HOME`, or else in the working directory, its parents, or the
    /// installation.
    ///
    /// The library also gets the course that contains the working directory, and the added courses.
    ///
    /// - Throws: If no place has labs.
    package static func find(
        language: Language, formats: any StoredFormats, environment: [String: String],
        executable: String,
        workingDirectory: String
    ) throws(LabError) -> LabLibrary {
        func has(_ name: String, _ place: String) -> Bool {
            RealFile(place + "/" + name).exists
        }
        let real = RealFile(executable).absolutePath
        // Look in the installation's `share` folder. Also look in the resources folder next to the
        // executable, which SwiftPM creates if Kubarium is built as a dependency.
        let folder = RealFile(real).parent
        let installed =
            parents(of: real) + [
                folder.parent.path + "/share/kubarium",
                folder.path + "/kubarium_Commands.resources",
            ]
        let chosen = environment["KUBARIUM_HOME"].flatMap { $0.isEmpty ? nil : [$0] }
        let places =
            chosen ?? parents(of: workingDirectory).filter { !has(Course.headFile, $0) } + installed
        guard let root = places.first(where: { has("labs", $0) && has("transcripts", $0) }) else {
            throw LabError(Texts(language).noLabsFound)
        }
        var library = LabLibrary(root: root, language: language, formats: formats)
        library.home = ([root] + installed).first { has("page", $0) && has("labs", $0) } ?? root
        library.versionLog = VersionLog(environment: environment)
        if let folder = environment["KUBARIUM_FAULTS"], !folder.isEmpty {
            library.ownFaults = folder.hasPrefix("/") ? folder : workingDirectory + "/" + folder
        }
        let listed = environment[coursesVariable]?.parts(between: "\n", omittingEmpty: true)
        library.addedCoursePaths = listed ?? CourseShelf(environment: environment)?.paths ?? []
        library.coursePaths = library.addedCoursePaths
        if listed == nil, let current = Course.root(around: workingDirectory) {
            library.coursePaths.insert(current, at: 0)
        }
        return library
    }

    /// Returns the path of `labs/NAME` in `root` if that file exists, and otherwise the path in
    /// `home`.
    package func shared(_ name: String) -> String {
        let own = "\(root)/labs/\(name)"
        return RealFile(own).exists ? own : "\(home)/labs/\(name)"
    }

    static func parents(of path: String) -> [String] {
        var places: [String] = []
        var rest = path[...]
        while !rest.isEmpty, places.count < 8 {
            places.append(String(rest))
            guard let slash = rest.lastIndex(of: "/") else { break }
            rest = rest[..<slash]
        }
        return places
    }

    /// The folders of all labs, in the order of their numbers.
    package var names: [String] {
        (RealFile(root + "/labs").names ?? []).filter {
            $0.first?.isNumber == true && !StrayFiles.includes($0)
        }
    }

    /// Returns the command-line argument that selects `lab`.
    package func argument(for lab: Lab) -> String {
        guard let namedFolder, let place = lab.course, place.name == courses.all.first?.name else {
            return lab.label
        }
        return Self.quoted(
            RealFile(namedFolder).realPath == place.folder ? namedFolder : place.folder)
    }

    static func number(_ name: String) -> Int? { Int(name.prefix { $0.isNumber }) }

    /// Returns all labs in order.
    ///
    /// - Throws: The error of the first lab that cannot be read.
    package func labs() throws(LabError) -> [Lab] {
        let all = readableLabs()
        if let fault = all.faults.first { throw fault.error }
        return all.labs
    }

    /// A lab that cannot be used, and why.
    package struct UnreadableLab: Sendable {
        /// The number at the start of the folder's name.
        package var number: Int?
        package var error: LabError
    }

    /// Returns the readable labs in order, and an error for each unreadable lab. One invalid lab
    /// does not block the rest.
    package func readableLabs() -> (labs: [Lab], faults: [UnreadableLab]) {
        var labs: [Lab] = []
        var faults: [UnreadableLab] = []
        for name in names {
            do throws(LabError) {
                let lab = try lab(named: name)
                if let other = labs.first(where: { $0.number == lab.number }) {
                    throw LabError(
                        "\(root)/labs/\(name) has the number of \(other.name); rename one of them")
                }
                labs.append(lab)
            } catch { faults.append(UnreadableLab(number: Self.number(name), error: error)) }
        }
        return (labs, faults)
    }

    /// Finds a lab by number or name, such as `3`, `03` or `03-downward-env`. It also finds drills
    /// and the labs of courses.
    ///
    /// If several folders have the same number, the first readable one is used.
    package func lab(_ word: String) throws(LabError) -> Lab {
        if let looseFile, [looseFile, Self.name(ofFile: looseFile)].contains(word) {
            return try lab(looseAt: looseFile)
        }
        if let name = DrillName(word) { return try lab(of: name, in: faultCatalog()) }
        if names.contains(word) { return try lab(named: word) }
        if let lab = try courseLab(word) { return lab }
        let candidates = names.filter { Self.number($0) != nil && Self.number($0) == Int(word) }
        guard let first = candidates.first else {
            if let looseFile { throw LabError(Texts(language).onlyLab(looseFile, wanted: word)) }
            let known = Set(names.compactMap(Self.number)).sorted().map(String.init)
            throw LabError("there is no lab \(word); there are: \(known.joined(separator: ", "))")
        }
        for name in candidates {
            if let lab = try? lab(named: name) { return lab }
        }
        return try lab(named: first)
    }

    private func lab(looseAt path: String) throws(LabError) -> Lab {
        let folder = LabFolder(trusted: root)
        let name = Self.name(ofFile: path)
        let file = RealFile(path).name
        var lab: Lab
        if folder.isLesson(file) {
            lab = try self.lab(lessonAt: file, in: folder)
        } else if folder.has(name + Self.recordedEnding) {
            lab = try self.lab(recordedAs: name, transcript: file, in: folder)
            lab.transcriptFile = path
        } else {
            // If the file is too large or unreadable, report that error first.
            _ = try folder.bytes(file)
            throw LabError(Texts(language).notRecorded(path, text: name + Self.recordedEnding))
        }
        lab.loosePath = path
        return withKnownVersions(lab)
    }

    /// Reads a lab that consists of one Markdown file.
    func lab(lessonAt file: String, in folder: LabFolder) throws(LabError) -> Lab {
        let head = String(file.reversed().drop { $0 != "/" }.reversed())
        return try formats.lab(
            of: LabSource(try folder.text(file), path: folder.path(of: file), language: language),
            LabParser(name: Self.name(ofFile: file), isLoose: true) {
                profile($0, beside: head, in: folder)
            })
    }

    /// The suffix of a lab's text file if the transcript is in the same folder.
    package static let recordedEnding = ".lab.md"

    /// Interprets the argument `word` as a path, and returns the path of the lab's Markdown file or
    /// transcript. Returns nil if `word` is a number or names no file.
    package static func looseFile(for word: String) -> String? {
        guard Int(word) == nil, RealFile(word).exists, !RealFile(word).isFolder else { return nil }
        guard word.hasSuffix(recordedEnding) else { return word }
        let stem = String(word.dropLast(recordedEnding.count))
        return [stem, stem + ".txt"].first { RealFile($0).exists } ?? word
    }

    /// Returns the name of the lab in the file at `path`, which is the file's name without its
    /// extension.
    package static func name(ofFile path: String) -> String {
        let file = RealFile(path)
        return String(
            file.name.dropLast(file.nameExtension.isEmpty ? 0 : file.nameExtension.count + 1))
    }

    /// Reads a lab that consists of two files in one folder, such as the transcript `hello.txt` and
    /// the text `hello.lab.md`.
    func lab(recordedAs name: String, transcript file: String, in folder: LabFolder)
        throws(LabError) -> Lab
    {
        let text = name + Self.recordedEnding
        let head = String(name.reversed().drop { $0 != "/" }.reversed())
        var lab = try formats.lab(
            of: LabSource(try folder.text(text), path: folder.path(of: text), language: language),
            LabParser(
                name: String(name.dropFirst(head.count)),
                transcript: try transcript(file, in: folder), isLoose: true
            ) { profile($0, beside: head, in: folder) })
        lab.transcriptFile = folder.path(of: file)
        return lab
    }

    private func transcript(_ name: String, in folder: LabFolder) throws(LabError) -> Transcript {
        let source = try folder.text(name)
        do { return try Transcript(parsing: source) } catch {
            throw LabError("\(folder.path(of: name)):\(error.line): \(error.message)")
        }
    }

    func lab(named name: String) throws(LabError) -> Lab {
        withKnownVersions(try lab(named: name, in: LabFolder(trusted: root)))
    }

    /// Reads the lab in `labs/NAME` of `folder`. A lab whose steps all have `solution:` lines needs
    /// no transcript.
    func lab(named name: String, in folder: LabFolder) throws(LabError) -> Lab {
        let head = "labs/\(name)/"
        let transcriptFile = "transcripts/\(name).txt"
        func file(_ name: String) throws(LabError) -> LabSource.File? {
            guard folder.has(head + name) else { return nil }
            return .init(text: try folder.text(head + name), path: folder.path(of: head + name))
        }
        let translation = try file("lab.zh.md")
        let shown = language == .chinese ? translation : nil
        var source = LabSource(
            // If `lab.zh.md` does not begin with front matter or a title, `formats` reads that
            // file as a complete lab. `lab.md` may then be missing.
            shown.map { LabSource.isLesson($0.text) } == false
                ? try file("lab.md")?.text ?? "" : try folder.text(head + "lab.md"),
            path: folder.path(of: head + "lab.md"), language: language)
        if LabSource.isLesson(source.text) { source.goals = try file("goals.md") }
        source.translation = shown
        var pictures = Pictures()
        pictures.read(namedIn: shown?.text ?? source.text, beside: head, in: folder)
        var all = pictures
        all.read(
            namedIn: shown == nil ? translation?.text ?? "" : source.text, beside: head, in: folder)
        var files: [String: [UInt8]] = [:]
        for name in StrayFiles.withoutCopies(folder.files(below: head))
        where Self.isForLearner(name) && !all.files.contains(head + name)
            && (name != "goals.md" || source.goals == nil)
        {
            files[name] = try folder.bytes(head + name)
        }
        let hasTranscript =
            folder.has(transcriptFile) || folder.path == root && !folder.isLesson(head + "lab.md")
        let transcript = hasTranscript ? try transcript(transcriptFile, in: folder) : Transcript()
        var lab = try formats.lab(
            of: source,
            LabParser(name: name, transcript: transcript, files: files) {
                profile($0, beside: head, in: folder)
            })
        lab.transcriptFile = folder.path(of: transcriptFile)
        lab.pictures = pictures
        return lab
    }

    /// Whether a file of a lab's folder is copied to the learner's home.
    ///
    /// The lesson's text and hidden files are not copied.
    static func isForLearner(_ name: String) -> Bool {
        !name.hasPrefix("lab.md") && !name.hasPrefix("lab.zh.md") && !("/" + name).hasPart("/.")
    }

    /// Returns the content of the cluster profile `name`. Looks in the lab's folder `head` first,
    /// and then among the built-in profiles.
    private func profile(_ name: String, beside head: String, in folder: LabFolder) -> [UInt8]? {
        name.contains("/") ? nil : (try? folder.textBytes(head + name)) ?? profile(name)
    }

    /// Returns the content of the cluster profile `labs/profiles/NAME.yaml`.
    func profile(_ name: String) -> [UInt8]? {
        [root, home].lazy.compactMap {
            try? LabFolder(trusted: $0).bytes("labs/profiles/\(name).yaml")
        }.first
    }
}
