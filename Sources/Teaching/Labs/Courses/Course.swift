import Digests
import Session
import API
import Encoding
import UserFiles

/// A folder with labs that a teacher has written.
///
/// ```
/// course.yaml                  the course's name, such as `name: storage`
/// labs/01-claims/lab.md        a lab in a folder, with transcripts/01-claims.txt
/// labs/02-tea.md               a lab in one file, as `kubarium record` writes it
/// labs/02-tea.lab.md           a lab with its transcript in labs/02-tea.txt
/// anywhere/pods/index.json     a Killercoda scenario; structure.json gives the order
/// labs/03-moment/moment.json   an exercise that starts from a learner's saved session
/// ```
/// A folder that has only scenarios needs no `course.yaml`. The first lab above has the name
/// `storage.01-claims` and the short name `storage/1`.
package struct Course: Sendable {
    /// The number, name and location of one of the course's labs. The lab's files are read later.
    package struct Entry: Sendable {
        package enum Kind: Sendable { case lab, lesson, recorded, scenario, moment }

        package let number: Int
        /// The lab's name without the course's name: `01-claims`.
        let slug: String
        package let kind: Kind
        /// The lab's folder or file, relative to the course's folder.
        let path: String
        /// The title from `structure.json`, if there is one.
        var title: String?
    }

    package let name: String
    package let title: String
    package let folder: LabFolder
    /// Whether this value only wraps a single Killercoda scenario that the user opened by its path.
    private(set) var isLoose = false
    /// The keys of `course.yaml` that are accepted but have no effect.
    package private(set) var ignoredKeys: [String] = []

    /// The name of the file that marks a folder as a course and holds the course's name.
    package static let headFile = "course.yaml"
    private static let keys = ["name", "title"]
    /// A key that a course may have. It is accepted and ignored.
    private static let ignoredKey = "stamps"

    /// Opens the course in the folder `path`, without reading its labs. If there is no
    /// `course.yaml`, the course gets the name of its folder.
    ///
    /// - Parameter formats: Converts text files to UTF-8. Pass it if the folder is a copy stored by `course add`.
    package init(path: String, formats: (any StoredFormats)? = nil) throws(LabError) {
        folder = LabFolder(confinedTo: path, formats: formats)
        var head: Value = [
            "name": .string(Self.slug(RealFile(folder.path).name))
        ]
        if folder.has(Self.headFile) {
            let file = folder.path(of: Self.headFile)
            let text = try folder.text(Self.headFile)
            do { head = try Manifest.documents(text).first ?? [:] } catch {
                throw LabError("\(file): \(error)")
            }
            let written = head.object.map { Array($0.names) } ?? []
            ignoredKeys = written.filter { $0 == Self.ignoredKey }
            if let key = written.first(where: { $0 != Self.ignoredKey && !Self.keys.contains($0) })
            {
                throw LabError(
                    "\(file): unknown key \(key); there are: \(Self.keys.joined(separator: ", "))")
            }
            guard Self.isName(head.text("name")) else {
                throw LabError("\(file): \(Self.nameRule)")
            }
        } else if let listed = try? ScenarioList.json("structure.json", in: folder) {
            head["title"] = listed["title"]
        }
        name = head.text("name")
        title = (head["title"].string ?? name).withoutControlCharacters
    }

    /// Creates a course that consists only of the scenario at `path`.
    init(looseScenario path: String) {
        name = "scenario"
        title = ""
        folder = LabFolder(confinedTo: path)
        isLoose = true
    }

    /// Returns the nearest folder at or above `path` that has a `course.yaml`.
    package static func root(around path: String) -> String? {
        LabLibrary.parents(of: RealFile(path).realPath ?? path).first {
            RealFile($0 + "/" + headFile).exists
        }
    }

    // MARK: - Names

    package static let nameRule = "a course's name has up to 40 small letters, digits and dashes"

    package static func isName(_ word: String) -> Bool { word.count <= 40 && slug(word) == word }

    /// Reduces `text` to lowercase letters, digits and dashes, which are safe in a path and in a
    /// command.
    package static func slug(_ text: String, most: Int = 60) -> String {
        let words = text.lowercased().split { !$0.isLetter && !$0.isNumber }
        let kept = words.joined(separator: "-").prefix(most).split(separator: "-")
        return kept.isEmpty ? "x" : kept.joined(separator: "-")
    }

    /// Whether `word` has the form `COURSE.LAB`, such as `storage.01-claims`.
    package static func isLabName(_ word: String) -> Bool {
        word.splitOnce(".").map { slug($0) == $0 && slug($1, most: 80) == $1 } ?? false
    }

    package func name(of entry: Entry) -> String { name + "." + entry.slug }

    // MARK: - Its labs

    /// The course's labs in order, and the errors in the list of labs.
    package var contents: (entries: [Entry], problems: [LabError]) {
        if isLoose { return ([Entry(number: 1, slug: looseSlug, kind: .scenario, path: "")], []) }
        var entries: [Entry] = []
        var problems: [LabError] = []
        func add(
            _ path: String, _ kind: Entry.Kind, called: String, number: Int?, title: String? = nil
        ) {
            let number = number ?? (entries.map(\.number).max() ?? 0) + 1
            var slug = Self.slug(called, most: 80)
            // Append a hash of the path if another scenario has the same name. A name is cut off
            // after 80 characters, so two long paths may give the same name.
            if kind == .scenario, entries.contains(where: { $0.slug == slug && $0.path != path }) {
                slug =
                    Self.slug(called, most: 71) + "-"
                    + Digest.sha256.hex(Array(path.utf8)).prefix(8)
            }
            let entry = Entry(number: number, slug: slug, kind: kind, path: path, title: title)
            guard let other = entries.first(where: { $0.number == number || $0.slug == entry.slug })
            else {
                return entries.append(entry)
            }
            if other.path == path { return }
            problems.append(
                LabError(
                    "\(folder.path(of: path)) has the number or name of \(other.path); rename one of them"
                ))
        }
        for name in folder.folders(in: "labs") {
            guard let number = Int(name.prefix(while: \.isNumber)), number < 1_000_000 else {
                continue
            }
            let kind: Entry.Kind =
                folder.has("labs/\(name)/index.json")
                ? .scenario : folder.has("labs/\(name)/\(Moment.file)") ? .moment : .lab
            add("labs/" + name, kind, called: name, number: number)
        }
        for file in folder.files(below: "labs") where !file.contains("/") {
            let number = Int(file.prefix(6).prefix(while: \.isNumber))
            if file.hasSuffix(LabLibrary.recordedEnding) {
                let name = String(file.dropLast(LabLibrary.recordedEnding.count))
                add("labs/" + name, .recorded, called: name, number: number)
            } else if [".md", ".txt"].contains(where: file.hasSuffix),
                folder.isLesson("labs/" + file)
            {
                add("labs/" + file, .lesson, called: LabLibrary.name(ofFile: file), number: number)
            }
        }
        let list = ScenarioList(folder)
        for item in list.items where !entries.contains(where: { $0.path == item.path }) {
            add(
                item.path, .scenario, called: item.path.isEmpty ? name : item.path, number: nil,
                title: item.title)
        }
        return (entries.sorted { $0.number < $1.number }, problems + list.problems)
    }

    /// The folders of the scenarios that a `structure.json` leaves out.
    package var unlistedScenarios: [String] { isLoose ? [] : ScenarioList(folder).unlisted }

    /// The name of a scenario that belongs to no course. The name includes a hash of the title, so
    /// that two scenarios in folders with the same name do not share the learner's progress.
    private var looseSlug: String {
        let title = (try? ScenarioList.json("index.json", in: folder))?.text("title") ?? ""
        return Self.slug(RealFile(folder.path).name) + "-"
            + Digest.sha256.hex(Array(title.utf8)).prefix(4)
    }
}
