import Tutor
import ArgumentParser
import Foundation
import Labs

/// `kubarium progress`: what has been done, as a table or as a file to take along.
struct ProgressCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "progress", abstract: "Show, export or import your progress.")

    @Option(
        name: .customLong("export"), help: "Write the progress to this file; - is standard output.")
    var exportFile: String?
    @Option(
        name: .customLong("import"), help: "Merge the progress in this file; - is standard input.")
    var importFile: String?
    @OptionGroup var state: StateOptions
    @OptionGroup var language: LanguageOptions

    func validate() throws {
        if exportFile != nil, importFile != nil {
            throw ValidationError("say --export or --import, not both")
        }
    }

    func run() throws {
        guard let store = state.store else {
            throw Failure("there is no place where progress is kept")
        }
        if let importFile { try take(importFile, into: store) }
        let (book, warning) = store.load()
        if let warning { StandardError.write("kubarium: \(warning)\n") }
        if let exportFile { return try give(book, to: exportFile) }
        let labs = try language.library().usableLabs()
        for line in ProgressReport(labs, book: book, texts: language.texts).lines() {
            print(line)
        }
    }

    private func take(_ path: String, into store: ProgressStore) throws(Failure) {
        let text = try UserFile.text(path)
        let book: ProgressBook
        do { book = try ProgressBook(parsing: text) } catch {
            throw Failure("\(path): \(error.description)")
        }
        do {
            if let warning = try store.merge(book) { StandardError.write("kubarium: \(warning)\n") }
        } catch { throw Failure(error.description, code: 1) }
    }

    private func give(_ book: ProgressBook, to path: String) throws(Failure) {
        if path == "-" { return print(book.rendered) }
        try OutputFile(path: path, kind: .progress, texts: language.texts).write(
            book.rendered + "\n", cause: "kubarium progress --export")
    }
}
