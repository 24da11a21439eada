package import Drills
import Encoding
package import Labs
import Phrases

extension Migrator {
    package func lab(of source: LabSource, _ parser: LabParser) throws(LabError) -> Lab {
        guard let translation = source.translation else { return try original(source, parser) }
        guard !LabSource.isLesson(translation.text) else {
            guard LabSource.isLesson(source.text) else {
                throw LabError(
                    "\(translation.path):1: lab.md has its steps in fences, so its translation needs them, too"
                )
            }
            return try original(source, parser)
        }
        // A translation that defines its steps in code blocks is read as a complete lab. That lab
        // gets the version of the English lab.
        var lab = try FenceReader.lab(
            of: LabSource(translation.text, path: translation.path, language: .chinese), parser)
        var untranslated = source
        untranslated.translation = nil
        if let first = try? original(untranslated, parser) {
            lab.version = first.version
        }
        return lab
    }

    /// Returns the drill `name` as it was in release 3, or nil if that release had no such drill.
    ///
    /// `grade` calls this method to recognize a drill whose fault is no longer among the current
    /// fault files.
    package func unsealedDrill(_ name: DrillName, in library: LabLibrary) -> Lab? {
        try? UnsealedDrills.lab(of: name, in: library)
    }

    /// Builds the lab in `source`. If `source` has a translation, the translation must be in the current Markdown format.
    private func original(_ source: LabSource, _ parser: LabParser) throws(LabError) -> Lab {
        guard LabSource.isLesson(source.text) else {
            return try FenceReader.lab(of: source, parser)
        }
        // In release 5, a lab's front matter could have the line `format: 4`. Remove that line.
        guard source.text.hasPart("\nformat:") else { return try parser.lab(ofLesson: source) }
        var lines = source.text.parts(between: "\n")
        let marks = lines.indices.filter { lines[$0].trimmed == "---" }
        guard marks.count > 1, lines[..<marks[0]].allSatisfy(\.trimmed.isEmpty),
            let place = lines[..<marks[1]].firstIndex(where: {
                $0.replacing(" ", with: "") == "format:\(FenceReader.newestFormat)"
            })
        else { return try parser.lab(ofLesson: source) }
        lines[place] = ""
        var lesson = source
        lesson.text = lines.joined(separator: "\n")
        return try parser.lab(ofLesson: lesson)
    }
}

extension LabLibrary {
    /// Returns `lab` with the learner's seed and with the goals that the lab had in `release`, a
    /// release without seals. The returned lab has no texts and no transcript.
    ///
    /// - Returns: Nil for a teacher's lab, and for a lab that did not exist at that time.
    /// - Throws: If the goals cannot be restored, for example because a drill's fault is unknown. The caller must
    ///   then not judge the hand-in by other goals.
    func labWithOriginalGoals(_ lab: Lab, of release: Release) throws(LabError) -> Lab? {
        guard lab.course == nil, lab.drill?.isBuilding != true else { return nil }
        let original: Lab?
        do throws(LabError) {
            if let drill = DrillName(lab.name) {
                // Release 3 was the first release with drills.
                original = release.number < 3 ? nil : try UnsealedDrills.lab(of: drill, in: self)
            } else {
                original = try UnsealedLabs.lab(named: lab.name, release: release.number)
            }
        } catch {
            let problem = Phrase(
                "\(lab.name) cannot be judged by the goals of release \(release.number): ",
                "无法按第 \(release.number) 版的目标评判 \(lab.name)：")
            throw LabError(problem[language] + error.description)
        }
        return lab.hasLearnersSeed ? original?.with(seed: lab.seed) : original
    }
}
