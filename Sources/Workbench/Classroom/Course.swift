import Drills
import Phrases
import API
import Encoding
import Foundation
import Labs

/// The labs that a page offers, each with its chapter.
///
/// `labs/chapters.txt` has a line for each chapter: its first lab, its English title and its Chinese
/// one, with `|` between them. Without that file all labs stand in one list.
struct Course {
    private let numbers: [Int]
    let value: Value
    /// The topics of the drills.
    let topics: Value

    init(_ library: LabLibrary) {
        let file = FileManager.default.contents(atPath: library.root + "/labs/chapters.txt").map {
            SavedText.text(Array($0))
        }
        let chapters = SavedText.lines(file ?? "").compactMap {
            line -> (first: Int, title: String)? in
            let parts = line.split(separator: "|").map { String($0).trimmed }
            guard parts.count > 1, let first = Int(parts[0]) else { return nil }
            return (first, library.language == .chinese ? parts[parts.count - 1] : parts[1])
        }
        let labs = library.readableLabs().labs
        numbers = labs.map(\.number)
        topics = Value(texts: (try? library.faultCatalog())?.topics ?? [])
        value = .array(
            labs.map { lab in
                [
                    "number": Value(count: lab.number), "name": .string(lab.name),
                    "title": .string(lab.title),
                    "steps": Value(count: lab.steps.count),
                    "chapter": .string(chapters.last { $0.first <= lab.number }?.title ?? ""),
                ]
            })
    }

    func has(_ lab: Int) -> Bool { numbers.contains(lab) }
}
