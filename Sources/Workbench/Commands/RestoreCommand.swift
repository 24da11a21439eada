import LabPrompt
import SavedWork
import Tutor
import ArgumentParser
import Foundation
import Labs
import Session
import UserFiles

/// `kubarium restore`: lists and brings back what Kubarium has removed or replaced.
struct RestoreCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "List the earlier contents of removed and replaced files, or bring some back.",
        discussion: """
            Before Kubarium removes or replaces a file of yours, it puts the content into a trash of \
            256 MiB and 10,000 entries; the oldest go first. A file that restore replaces goes there, too.
            """)

    @Argument(
        help: ArgumentHelp(
            "A number of the list, a range such as 4-9, a file's path for its newest entry, or a "
                + "folder's path for the files that are missing below it.", valueName: "entry"))
    var words: [String] = []
    @Option(
        help: "Write the one content to this file rather than where it was; - is standard output.",
        completion: .file())
    var to: String?
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let trash = Trash.standard
        let texts = language.texts
        let all = trash.entries
        if words.isEmpty, to == nil { return list(all, texts) }
        let chosen = try words.flatMap { word throws(Failure) in
            try Self.entries(word, of: all, texts)
        }
        if to != nil, chosen.count != 1 { throw Failure(texts.restoreNeedsOne) }
        // Restore only the newest version of each file. Read all versions first, because restoring
        // adds the replaced files to the trash, which may evict older entries.
        var paths: Set<String> = []
        let newest = chosen.sorted { $0.number > $1.number }.filter {
            paths.insert($0.path).inserted
        }
        let contents = newest.reversed().map { entry in
            (entry, Result { () throws(FileProblem) in try trash.contents(of: entry) })
        }
        var keeper = FileKeeper(cause: "kubarium restore " + words.joined(separator: " "))
        var hasFailed = false
        for (entry, bytes) in contents {
            let path = to ?? entry.path
            do { try restore(bytes.get(), mode: entry.mode, to: path, &keeper) } catch {
                StandardError.write("kubarium: \(path.withoutControlCharacters): \(error)\n")
                hasFailed = true
            }
        }
        if hasFailed { throw ExitCode(1) }
    }

    private func restore(
        _ bytes: [UInt8], mode: UInt32, to path: String, _ keeper: inout FileKeeper
    ) throws(FileProblem) {
        if path == "-" { return StandardOutput.show(.output(bytes)) }
        try? FileManager.default.createDirectory(
            at: URL(fileURLWithPath: path).deletingLastPathComponent(),
            withIntermediateDirectories: true)
        let place = try FilePlace(path: path)
        let replaces = try place.head(bytes.count + 1).map { $0 != bytes } ?? false
        try keeper.write(bytes, to: place, mode: mode)
        print(language.texts.restored(path.withoutControlCharacters, replacing: replaces))
    }

    private func list(_ entries: [Trash.Entry], _ texts: Texts) {
        guard !entries.isEmpty else { return print(texts.trashIsEmpty) }
        let rows = entries.map { [String($0.number), String($0.size), $0.path, $0.cause] }
        print(TextTable.text([texts.trashHeading] + rows) + texts.howToRestore)
    }

    /// The entries that one argument names.
    ///
    /// - Throws: If there is none.
    private static func entries(
        _ word: String, of all: [Trash.Entry], _ texts: Texts
    ) throws(Failure) -> [Trash.Entry] {
        let found: [Trash.Entry]
        if let range = word.wholeMatch(of: /([0-9]{1,9})(?:-([0-9]{1,9}))?/),
            let first = Int(range.1), let last = Int(range.2 ?? range.1)
        {
            found = all.filter { first <= $0.number && $0.number <= last }
        } else {
            let path = RealFile(word).absolutePath
            let folder = path == "/" ? path : path + "/"
            found =
                all.last { $0.path == path }.map { [$0] }
                ?? all.filter { $0.path.hasPrefix(folder) && access($0.path, F_OK) != 0 }
        }
        guard !found.isEmpty else { throw Failure(texts.notInTrash(word), code: 1) }
        return found
    }
}
