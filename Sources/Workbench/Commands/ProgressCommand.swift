import Judging
import Migration
import Practice
import SavedWork
import Tutor
import ArgumentParser
import Foundation
import Labs
import Grading

/// `kubarium progress`: shows the learner's progress as a table, or exports it to a file.
struct ProgressCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "progress", abstract: "Show, export, import or reset your progress.")

    @Option(
        name: .customLong("export"),
        help:
            "Write the progress, with the best proof of each lab, to this file; - is standard output.",
        completion: .file())
    var exportFile: String?
    @Option(
        name: .customLong("import"), help: "Merge the progress in this file; - is standard input.",
        completion: .file())
    var importFile: String?
    @Flag(help: "Forget the progress. It goes to the trash; attempts and their proofs stay.")
    var reset = false
    @Option(help: "With --reset: only that of this lab.", completion: .labs)
    var lab: String?
    @Option(
        name: .customLong("for"),
        help: "cka or ckad: show that exam's competencies in place of the labs.")
    var curriculum: String?
    @OptionGroup var state: StateOptions
    @OptionGroup var language: LanguageOptions

    func validate() throws {
        if exportFile != nil, importFile != nil {
            throw ValidationError("say --export or --import, not both")
        }
        if reset, exportFile ?? importFile != nil {
            throw ValidationError("--reset excludes --export and --import")
        }
        if curriculum != nil, reset || exportFile ?? importFile != nil {
            throw ValidationError("--for excludes --reset, --export and --import")
        }
        if lab != nil, !reset { throw ValidationError("--lab needs --reset") }
    }

    func run() throws {
        guard let store = state.store else {
            throw Failure("there is no place where progress is kept")
        }
        if let importFile { try take(importFile, into: store) }
        let (book, warning) = store.load()
        if let warning { StandardError.write("kubarium: \(warning)\n") }
        if reset { return try forget(in: store) }
        if let exportFile { return try give(store, to: exportFile) }
        let library = try language.library()
        let chooser = state.drillChooser(library)
        if let curriculum {
            do { return print(try chooser.map(of: curriculum).joined(separator: "\n")) } catch {
                throw Failure(error.description)
            }
        }
        let labs = library.usableLabs()
        let report = ProgressReport(labs, book: book, texts: language.texts)
        let advice = try state.examRunner(library).busy.map { [$0] } ?? chooser.advice(among: labs)
        for line in advice + report.lines() + chooser.belowProgress() { print(line) }
        let unseen = book.labs.keys.filter { name in
            Course.isLabName(name) && !labs.contains { $0.name == name }
        }
        if importFile != nil, !unseen.isEmpty {
            print(language.texts.importedUnseen(unseen.sorted()))
        }
    }

    private func forget(in store: ProgressStore) throws(Failure) {
        let chosen = try lab.map { word throws(Failure) in try language.lab(word).lab }
        do { print(language.texts.progressIsReset(restoredBy: try store.reset(chosen))) } catch {
            throw Failure(error.description, code: 1)
        }
    }

    private func take(_ path: String, into store: ProgressStore) throws(Failure) {
        let text = try UserFile.text(path, limit: UserFile.mostStoredBytes, in: language.language)
        let export: ProgressExport
        do { export = try ProgressExport(parsing: text, Migrator()) } catch {
            throw Failure("\(path): \(error.description)")
        }
        do {
            if let warning = try export.add(to: store) {
                StandardError.write("kubarium: \(warning)\n")
            }
        } catch { throw Failure(error.description, code: 1) }
    }

    private func give(_ store: ProgressStore, to path: String) throws(Failure) {
        let output =
            path == "-" ? nil : OutputFile(path: path, kind: .progress, texts: language.texts)
        try output?.checkPlace()
        let library = try? language.library()
        let export = ProgressExport(
            of: store, library: library,
            judge: Judge.ofProofs(library, language.texts, convertAndJudge: Migrator.verdict))
        guard let output else { return print(export.rendered) }
        let old = output.text
        let new = export.rendered + "\n"
        try output.write(new, cause: "kubarium progress --export")
        if let old, old != new {
            StandardError.write("kubarium: \(language.texts.replacedExport(path))\n")
        }
    }
}
