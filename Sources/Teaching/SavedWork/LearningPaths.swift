import Encoding
package import Labs
package import Phrases
package import Tutor
import UserFiles

/// The learning paths that `labs/paths.txt` recommends. A learning path is a sequence of labs.
///
/// Each line of the file has an English title, a Chinese title and the lab numbers, separated by
/// `|`. For example: `How it works | 工作原理 | 0-32 37`.
package struct LearningPaths {
    private struct Path {
        let title: Phrase
        let labs: [Int]
        /// The list of labs as it is written in the file, such as `0-32 37`.
        let words: String
    }

    private let library: LabLibrary
    private let book: ProgressBook
    /// The paths in the file's order. Empty if `labs/paths.txt` does not exist.
    private let paths: [Path]

    package init(_ library: LabLibrary, book: ProgressBook = ProgressBook()) {
        self.library = library
        self.book = book
        let file = try? RealFile(library.root + "/labs/paths.txt").read()
        paths = TextFile.lines(TextFile.lossyText(file ?? [])).compactMap { line in
            let parts = line.split(separator: "|").map { String($0).trimmed }
            guard parts.count == 3, !line.hasPrefix("#") else { return nil }
            let labs = parts[2].split(separator: " ").flatMap { word in
                let ends = word.split(separator: "-").compactMap { Int($0) }
                return ends.min().flatMap { first in ends.max().map { Array(first...$0) } } ?? []
            }
            return Path(title: Phrase(parts[0], parts[1]), labs: labs, words: parts[2])
        }
    }

    /// Each path's title in the library's language, and the numbers of its labs.
    package var all: [(title: String, labs: [Int])] {
        paths.map { ($0.title.text(in: library.language), $0.labs) }
    }

    /// Returns the first unfinished lab after `lab` on the learner's path, together with the path's
    /// title. Returns nil if that path has no later unfinished lab, or if `lab` is on no path.
    ///
    /// Several paths can contain `lab`. The learner is assumed to follow the path on which they
    /// have skipped the fewest labs before `lab`. On a tie, the path with the most labs before
    /// `lab` wins, and then the first path in the file.
    package func lab(after lab: Lab) -> (lab: Lab, path: Phrase)? {
        guard library.names.contains(lab.name) else { return nil }
        let candidates = paths.compactMap { path -> (missed: Int, place: Int, path: Path)? in
            guard let place = path.labs.firstIndex(of: lab.number) else { return nil }
            return (path.labs[..<place].count { !isBegun($0) }, place, path)
        }
        guard let own = candidates.min(by: { ($0.missed, $1.place) < ($1.missed, $0.place) }),
            let next = firstOpen(of: own.path.labs.dropFirst(own.place + 1))
        else { return nil }
        return (next, own.path.title)
    }

    /// Returns one row for each path, with the path's lab numbers and the first lab that the
    /// learner has not finished. `labs` must contain all labs of the library.
    func rows(among labs: [Lab], width: Int, _ texts: Texts) -> [String] {
        let done = Set(labs.filter { $0.course == nil && isDone($0) }.map(\.number))
        let titles = paths.map { $0.title.text(in: texts.language) }
        let column = titles.map { TextWidth.columns($0) }.max() ?? 0
        return zip(titles, paths).map { title, path in
            let next = path.labs.first { !done.contains($0) }
            let standing =
                next.map { Phrase("next: lab \($0)", "下一个：实验 \($0)")[texts.language] }
                ?? Phrase("done", "已完成")[texts.language]
            return TextWidth.row(
                title.padding(to: column + 2), "\(path.words) (\(standing))", width: width)
        }
    }

    /// Whether the learner has finished at least one step of the lab with this number. The check
    /// does not load the lab.
    private func isBegun(_ number: Int) -> Bool {
        book.labs.contains { name, steps in
            !steps.isEmpty && Int(name.prefix(while: \.isNumber)) == number
        }
    }

    private func isDone(_ lab: Lab) -> Bool { book.doneSteps(of: lab) == lab.steps.count }

    private func firstOpen(of numbers: ArraySlice<Int>) -> Lab? {
        for number in numbers {
            if let lab = try? library.lab(String(number)), !isDone(lab) { return lab }
        }
        return nil
    }
}
