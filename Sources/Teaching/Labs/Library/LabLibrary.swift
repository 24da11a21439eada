import Drills
package import Phrases
import Encoding
import Foundation
import Transcript

/// The labs on disk: `labs/NN-name/` with their texts, `transcripts/NN-name.txt`.
package struct LabLibrary: Sendable {
    /// The folder that holds `labs` and `transcripts`.
    package let root: String
    package var language: Language
    /// A lab that lies elsewhere, as `record` has written it: the path of its transcript.
    private var looseFile: String?
    /// The folder of a teacher's own faults: `$KUBARIUM_FAULTS`.
    package var ownFaults: String?

    package init(root: String, language: Language) {
        (self.root, self.language) = (root, language)
    }

    /// Only the lab whose transcript is the file at `looseFile`.
    package init(looseFile: String, language: Language) {
        let folder = URL(fileURLWithPath: looseFile).deletingLastPathComponent().path
        (root, self.language, self.looseFile) = (folder, language, looseFile)
    }

    /// Finds the labs: at `$KUBARIUM_HOME`, below the working directory or one of its parents, or
    /// beside the executable's package.
    ///
    /// **Throws** a sentence that says where it looked.
    package static func find(
        language: Language, environment: [String: String], executable: String,
        workingDirectory: String
    ) throws(LabError) -> LabLibrary {
        var places: [String] = []
        if let home = environment["KUBARIUM_HOME"], !home.isEmpty {
            places = [home]
        } else {
            places = parents(of: workingDirectory)
            let real = URL(fileURLWithPath: executable).resolvingSymlinksInPath().path
            places += parents(of: real)
            // An installation, and the resources that SwiftPM copies beside a dependency's programs.
            let folder = URL(fileURLWithPath: real).deletingLastPathComponent()
            places.append(folder.deletingLastPathComponent().path + "/share/kubarium")
            places.append(folder.path + "/kubarium_Commands.resources")
        }
        for place in places
        where FileManager.default.fileExists(atPath: place + "/labs")
            && FileManager.default.fileExists(atPath: place + "/transcripts")
        {
            var library = LabLibrary(root: place, language: language)
            if let folder = environment["KUBARIUM_FAULTS"], !folder.isEmpty {
                library.ownFaults = folder.hasPrefix("/") ? folder : workingDirectory + "/" + folder
            }
            return library
        }
        throw LabError(
            "no labs found: set KUBARIUM_HOME to the folder that holds labs/ and transcripts/")
    }

    private static func parents(of path: String) -> [String] {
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
        let names = (try? FileManager.default.contentsOfDirectory(atPath: root + "/labs")) ?? []
        return names.filter { $0.first?.isNumber == true }.sorted()
    }

    /// What names `lab` on the command line.
    package func argument(for lab: Lab) -> String { looseFile ?? lab.label }

    private static func number(_ name: String) -> Int? { Int(name.prefix { $0.isNumber }) }

    /// All labs in order. **Throws** for the first one with a fault.
    package func labs() throws(LabError) -> [Lab] {
        let all = readableLabs()
        if let fault = all.faults.first { throw fault.error }
        return all.labs
    }

    /// A lab that cannot be used, and why.
    package struct Fault: Sendable {
        /// What its folder's name begins with.
        package var number: Int?
        package var error: LabError
    }

    /// The labs that can be used, in order, and what is wrong with the others: one faulty lab does
    /// not keep a class from the rest.
    package func readableLabs() -> (labs: [Lab], faults: [Fault]) {
        var labs: [Lab] = []
        var faults: [Fault] = []
        for name in names {
            do throws(LabError) {
                let lab = try lab(named: name)
                if let other = labs.first(where: { $0.number == lab.number }) {
                    throw LabError(
                        "\(root)/labs/\(name) has the number of \(other.name); rename one of them")
                }
                labs.append(lab)
            } catch { faults.append(Fault(number: Self.number(name), error: error)) }
        }
        return (labs, faults)
    }

    /// The lab with this number, or whose folder has this name: `3`, `03`, `03-downward-env`; or a drill by its name.
    ///
    /// Of several with one number, a lab and its copy perhaps, the first that can be read.
    package func lab(_ word: String) throws(LabError) -> Lab {
        if let looseFile, word == Self.name(ofFile: looseFile) { return try lab(atFile: looseFile) }
        if let name = DrillName(word) { return try lab(of: name, in: faultCatalog()) }
        if names.contains(word) { return try lab(named: word) }
        let candidates = names.filter { Self.number($0) != nil && Self.number($0) == Int(word) }
        guard let first = candidates.first else {
            let known = Set(names.compactMap(Self.number)).sorted().map(String.init)
            throw LabError("there is no lab \(word); there are: \(known.joined(separator: ", "))")
        }
        for name in candidates {
            if let lab = try? lab(named: name) { return lab }
        }
        return try lab(named: first)
    }

    /// The transcript of the recorded lab that `word` names: one of its two files. Nil if `word` is
    /// a lab's number, or no file.
    package static func looseTranscript(for word: String) -> String? {
        var isFolder: ObjCBool = false
        guard Int(word) == nil,
            FileManager.default.fileExists(atPath: word, isDirectory: &isFolder),
            !isFolder.boolValue
        else { return nil }
        guard word.hasSuffix(".lab.md") else { return word }
        let stem = String(word.dropLast(".lab.md".count))
        return FileManager.default.fileExists(atPath: stem) ? stem : stem + ".txt"
    }

    /// The name of a lab whose transcript is the file at `path`.
    package static func name(ofFile path: String) -> String {
        URL(fileURLWithPath: path).deletingPathExtension().lastPathComponent
    }

    /// A lab of two files side by side: `hello.txt` and `hello.lab.md`.
    private func lab(atFile path: String) throws(LabError) -> Lab {
        let name = Self.name(ofFile: path)
        let folder = URL(fileURLWithPath: path).deletingLastPathComponent().path
        let file = folder + "/\(name).lab.md"
        var lab = try LabParser.parse(
            try text(file), file: file, name: name, transcript: try transcript(path), isLoose: true,
            profiles: { profile($0, beside: folder) })
        lab.transcriptFile = path
        return lab
    }

    private func transcript(_ path: String) throws(LabError) -> Transcript {
        let source = try text(path)
        do { return try Transcript(parsing: source) } catch {
            throw LabError("\(path):\(error.line): \(error.message)")
        }
    }

    private func lab(named name: String) throws(LabError) -> Lab {
        let folder = root + "/labs/" + name
        var file = folder + "/lab.md"
        if language == .chinese, FileManager.default.fileExists(atPath: folder + "/lab.zh.md") {
            file = folder + "/lab.zh.md"
        }
        let markdown = try text(file)
        let transcriptFile = root + "/transcripts/" + name + ".txt"
        let transcript = try transcript(transcriptFile)
        var files: [String: [UInt8]] = [:]
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        for other in names.sorted() where !other.hasSuffix(".md") && !other.hasPrefix(".") {
            files[other] = FileManager.default.contents(atPath: folder + "/" + other).map(
                Array.init)
        }
        var lab = try LabParser.parse(
            markdown, file: file, name: name, transcript: transcript, files: files,
            profiles: { profile($0, beside: folder) })
        lab.transcriptFile = transcriptFile
        return lab
    }

    /// The text of a profile: a file in `folder`, or one that comes with the labs.
    private func profile(_ name: String, beside folder: String) -> String? {
        if name.contains("/") { return nil }
        return (try? text("\(folder)/\(name)")) ?? (try? text("\(root)/labs/profiles/\(name).yaml"))
    }

    private func text(_ path: String) throws(LabError) -> String {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw LabError("\(path) cannot be read")
        }
        return SavedText.text(Array(data))
    }
}
