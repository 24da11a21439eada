import Drills
import Phrases
import API
import Encoding
import Foundation
import Labs
import SavedWork
import Tutor

/// The labs that a page offers, each with its chapter.
///
/// `labs/chapters.txt` has a line for each chapter: its first lab, its English title and its Chinese title, separated
/// by `|`. Without that file, all labs appear in one list. Each course is also a chapter.
struct LabMenu {
    /// What the class needs to know of a lab.
    struct Entry {
        let key: LabKey
        let name: String
        let title: String
        let steps: [Lab.Step]
        var questions: [LabQuestion] = []
    }

    private let entries: [Entry]
    let value: Value
    /// The learning paths, each with its `title` and its `labs`.
    let paths: Value
    /// The topics of the drills.
    let topics: Value
    /// The competencies that have building tasks, each with its `name` and `title`.
    let competencies: Value
    /// The names of the curricula that an exam can follow.
    let curricula: Value

    init(_ library: LabLibrary) {
        let file = FileManager.default.contents(atPath: library.root + "/labs/chapters.txt").map {
            TextFile.lossyText(Array($0))
        }
        let chapters = TextFile.lines(file ?? "").compactMap {
            line -> (first: Int, title: String)? in
            let parts = line.split(separator: "|").map { String($0).trimmed }
            guard parts.count > 1, let first = Int(parts[0]) else { return nil }
            return (first, Phrase(parts[1], parts[parts.count - 1])[library.language])
        }
        let labs = library.allLabs().labs
        entries = labs.map {
            Entry(
                key: $0.course == nil ? .number($0.number) : .name($0.name), name: $0.name,
                title: $0.title, steps: $0.steps, questions: $0.questions)
        }
        paths = .array(
            LearningPaths(library).all.map {
                ["title": .string($0.title), "labs": .array($0.labs.map { Value(count: $0) })]
            })
        let catalog = try? library.faultCatalog()
        let built = Set(catalog?.tasks.flatMap(\.competencies) ?? [])
        topics = Value(texts: catalog?.topics ?? [])
        curricula = Value(texts: catalog?.curricula.map(\.name) ?? [])
        competencies = .array(
            (catalog?.competencies ?? []).filter { built.contains($0.name) }.map {
                ["name": .string($0.name), "title": .string($0.title.text(in: library.language))]
            })
        value = .array(
            zip(labs, entries).map { lab, entry in
                [
                    "key": entry.key.value, "label": .string(lab.label),
                    "number": Value(count: lab.number),
                    "name": .string(lab.name), "title": .string(lab.title),
                    "steps": Value(count: entry.steps.count),
                    "minutes": lab.minutes.map { Value(count: $0) } ?? .null,
                    "chapter": .string(
                        lab.course?.title ?? chapters.last { $0.first <= lab.number }?.title ?? ""),
                ]
            })
    }

    /// The labs that belong to teachers' courses.
    var ofCourses: [Entry] { entries.filter { Course.isLabName($0.name) } }

    subscript(key: LabKey) -> Entry? { entries.first { $0.key == key } }

    func key(ofLabCalled name: String) -> LabKey? { entries.first { $0.name == name }?.key }
}
