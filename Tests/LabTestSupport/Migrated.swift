package import Labs
import Migration
package import Phrases
package import Transcript

/// Tests read labs as the commands do: with the `Migrator`.
extension LabLibrary {
    package init(root: String, language: Language) {
        self.init(root: root, language: language, migrator: Migrator())
    }

    package init(looseFile: String, language: Language) {
        self.init(looseFile: looseFile, language: language, migrator: Migrator())
    }
}

extension LabParser {
    /// Parses a single-file lab, which is either a lesson or has its steps in fenced blocks.
    package static func parse(_ text: String, file: String, name: String, transcript: Transcript)
        throws(LabError) -> Lab
    {
        let source = LabSource(text, path: file)
        let parser = LabParser(name: name, transcript: transcript)
        if let migrated = try Migrator().lab(of: source, parser) { return migrated }
        return try parser.lab(ofLesson: source)
    }
}
