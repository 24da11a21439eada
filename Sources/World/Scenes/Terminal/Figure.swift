import Phrases

/// One block of the terminal's picture: a shape, or neighbouring links, gauges or items.
struct Figure {
    /// The figure's shapes. Never empty.
    let shapes: [Shape]

    var words: Words { shapes[0].words }
    var parts: [Shape] { shapes[0].parts }

    /// The boxes that stand side by side in it; empty for other styles.
    var boxes: [Shape] {
        switch words.style {
        case .box: shapes
        case .columns, .watchers: parts.printed
        default: []
        }
    }

    /// The texts of the figure's items. The first text begins with the heading that the items share.
    var items: [Phrase] {
        let heading = words.value.isEmpty ? "" : words.value + Phrase(": ", "：")
        return [heading + words.text] + shapes.dropFirst().map(\.words.text)
    }
}

extension [Shape] {
    /// The shapes from top to bottom, with each group replaced by its parts.
    fileprivate var printed: [Shape] {
        flatMap { shape -> [Shape] in
            switch shape.words.style {
            case .hidden: return []
            case .group(let limit):
                let all = shape.parts.printed
                guard all.count > limit else { return all }
                let sorted = [Tone.bad, .plain, .faint, .good].flatMap { tone in
                    all.filter { $0.words.tone == tone }
                }
                return limit == 0
                    ? [] : sorted.prefix(limit) + [.line(.more(all.count - limit), .faint)]
            case .columns: return shape.parts.printed.isEmpty ? [] : [shape]
            case .box, .indented, .watchers: return [shape]
            default: return [shape] + shape.parts.printed
            }
        }
    }

    var figures: [Figure] {
        var runs: [[Shape]] = []
        for shape in printed {
            if runs.last?.last?.words.sharesFigure(with: shape.words) == true {
                runs[runs.count - 1].append(shape)
            } else {
                runs.append([shape])
            }
        }
        return runs.map(Figure.init)
    }
}

extension Scene {
    /// The most rows of a picture. With the typed line and the next prompt, this fills a terminal of 30 rows.
    private static let rowsMax = 28

    /// The shapes, with the watchers' lists shortened just enough to fit the screen in every language. If space is
    /// short, the list in the watched box is shortened before the watchers' lists.
    var fittedShapes: [Shape] {
        guard let index = shapes.firstIndex(where: { $0.words.style == .watchers }) else {
            return shapes
        }
        func cut(watchers: Int, watched: Int) -> [Shape] {
            var cut = shapes
            cut[index].parts = shapes[index].parts.enumerated().map {
                $1.limited(to: $0 == 0 ? watched : watchers)
            }
            return cut
        }
        func fits(_ shapes: [Shape]) -> Bool {
            Language.allCases.allSatisfy { Layout(title, shapes, in: $0).height <= Self.rowsMax }
        }
        let limits = (1...10).reversed()
        let limit = limits.first { fits(cut(watchers: $0, watched: 1)) } ?? 0
        return cut(
            watchers: limit, watched: limits.first { fits(cut(watchers: limit, watched: $0)) } ?? 1)
    }
}

extension Shape {
    /// A copy in which no group and no wire lists more than `limit` things.
    fileprivate func limited(to limit: Int) -> Shape {
        switch words.style {
        case .group(let own): inTerminal(as: .group(limit: min(own, limit)))
        case .wire(let cargo, isBack: false) where limit == 0:
            inTerminal(as: .wire(cargo: [], isBack: false), words.text + ": \(cargo.count)")
        case .wire(let cargo, isBack: false):
            inTerminal(as: .wire(cargo: Phrase.first(min(limit, 4), of: cargo), isBack: false))
        default: with { $0.parts = $0.parts.map { $0.limited(to: limit) } }
        }
    }

    typealias Wire = (label: Phrase, cargo: [Phrase], isBack: Bool)

    /// The wires among the parts of a watcher.
    var wires: [Wire] {
        parts.printed.map(\.words).compactMap { words in
            if case .wire(let cargo, let isBack) = words.style {
                (words.text, cargo, isBack)
            } else {
                nil
            }
        }
    }
}

extension Words {
    fileprivate func sharesFigure(with next: Words) -> Bool {
        switch (style, next.style) {
        case (.link, .link), (.gauge, .gauge): true
        case (.item, .item): value == next.value && tone == next.tone
        default: false
        }
    }
}
