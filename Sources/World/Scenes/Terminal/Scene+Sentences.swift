package import Phrases

extension Scene {
    /// Describes the picture for a screen reader, with one line for each thing that the picture shows, in order.
    package func sentences(in language: Language) -> [String] {
        ([title] + Self.sentences(of: fittedShapes)).map { sentence in
            let text = sentence.text(in: language)
            return ".?!。：:".contains(text.last ?? ".")
                ? text : text + Phrase(".", "。").text(in: language)
        }
    }

    private static let colon = Phrase(": ", "：")

    private static func sentences(of shapes: [Shape]) -> [Phrase] {
        let figures = shapes.figures
        return figures.enumerated().flatMap { index, figure -> [Phrase] in
            let words = figure.words
            switch words.style {
            case .line: return [words.tone.word + words.text]
            case .entry: return [words.value.isEmpty ? words.text : words.text + " " + words.value]
            case .item: return [words.tone.word + .list(figure.items)]
            case .link, .gauge:
                return figure.shapes.map(\.words).map { $0.tone.word + $0.text + colon + $0.value }
            case .arrow:
                let from = titles(figures[..<index].reversed())
                let to = titles(figures[index...])
                return [
                    words.tone.word
                        + Phrase("From {0} to {1}: {2}", "从 {0} 到 {1}：{2}", from, to, words.text)
                ]
            case .columns(isCut: true) where figure.boxes.count > 1:
                return [Phrase("Nothing passes between the following groups", "以下各组之间互不相通")]
                    + figure.boxes.flatMap(sentences(ofBox:))
            case .box, .columns, .watchers: return figure.boxes.flatMap(sentences(ofBox:))
            case .table(let rows):
                return rows.dropFirst().map { row in
                    .list(zip(rows[0], row).map { $0 + colon + $1 })
                }
            case .lanes(let names, let messages):
                return messages.map { message in
                    let verb =
                        switch message.course {
                        case .read: Phrase(" reads ", " 读到 ")
                        case .write, .loss: Phrase(" writes ", " 写入 ")
                        case .bounce:
                            Phrase(" gets 409 Conflict for a write ", " 的写入得到 409 Conflict：")
                        }
                    return .list(
                        [
                            names[message.isLeft ? 0 : 2] + verb + message.label, message.caption,
                            message.result,
                        ].filter { !$0.isEmpty })
                }
            case .wire(let cargo, let isBack):
                let label = isBack ? words.text : Phrase("On the way: ", "途中：") + words.text
                return [cargo.isEmpty ? label : label + colon + .list(cargo)]
            case .indented: return sentences(of: figure.parts)
            case .hidden, .group: return []
            }
        }
    }

    private static func sentences(ofBox box: Shape) -> [Phrase] {
        let title = box.words.text
        let content = sentences(of: box.parts)
        let hasBoxes = box.parts.figures.contains { !$0.boxes.isEmpty }
        return [box.words.tone.word + title + (content.isEmpty ? "" : Phrase(":", "："))] + content
            + (hasBoxes ? [Phrase("End of ", "以上属于 ") + title] : [])
    }

    /// Returns the box titles of the first figure in `figures` that has boxes.
    private static func titles(_ figures: some Sequence<Figure>) -> Phrase {
        figures.first { !$0.boxes.isEmpty }.map { .list($0.boxes.map(\.words.text)) }
            ?? Phrase("here", "此处")
    }
}

extension Tone {
    fileprivate var word: Phrase {
        switch self {
        case .bad: Phrase("Problem: ", "有问题：")
        case .good: Phrase("OK: ", "正常：")
        case .plain, .faint: ""
        }
    }
}
