package import Labs
import Migration
package import Phrases
package import Transcript

/// Tests read labs as the commands do: with the `Migrator`.
extension LabLibrary {
    package init(root: String, language: Language) {
        self.init(root: root, language: language, formats: Migrator())
    }

    package init(looseFile: String, language: Language) {
        self.init(looseFile: looseFile, language: language, formats: Migrator())
    }
}

extension LabParser {
    /// Parses a single-file lab, which is either a lesson or has its steps in fenced blocks.
    package static func parse(_ text: String, file: String, name: String, transcript: Transcript)
        throws(LabError) -> Lab
    {
        try Migrator().lab(
            of: LabSource(text, path: file), LabParser(name: name, transcript: transcript))
    }
}
