package import API
package import Phrases

extension Scene {
    /// What `draw --json` prints: the terminal's figures, each with its `type`.
    package func value(in language: Language) -> Value {
        let writer = FigureWriter(language: language)
        return ["title": writer.text(title), "figures": writer.figures(of: fittedShapes)]
    }
}

private struct FigureWriter {
    let language: Language

    func text(_ phrase: Phrase) -> Value { .string(phrase.text(in: language)) }

    private func tone(_ words: Words) -> Value { .string(words.tone.rawValue) }

    func figures(of shapes: [Shape]) -> Value {
        .array(
            shapes.figures.flatMap { figure in
                figure.words.style == .item
                    ? figure.items.map { line($0, figure.words) }
                    : [value(of: figure)].compactMap(\.self)
            })
    }

    private func line(_ phrase: Phrase, _ words: Words) -> Value {
        ["type": "text", "text": text(phrase), "tone": tone(words)]
    }

    private func value(of figure: Figure) -> Value? {
        let words = figure.words
        switch words.style {
        case .line where !figure.shapes[0].thing.isEmpty:
            return [
                "type": "chip", "id": .string(figure.shapes[0].thing), "text": text(words.text),
                "tone": tone(words),
            ]
        case .line: return line(words.text, words)
        case .entry: return ["type": "entry", "title": text(words.text), "text": text(words.value)]
        case .arrow:
            return [
                "type": "arrow", "label": text(words.text), "tone": tone(words), "isUp": false,
                "cargo": text(words.value),
            ]
        case .link:
            let links = figure.shapes.map(\.words).map { link -> Value in
                ["from": text(link.text), "to": text(link.value), "tone": tone(link)]
            }
            return ["type": "links", "links": .array(links)]
        case .gauge:
            let gauges = figure.shapes.map(\.words).compactMap { gauge -> Value? in
                guard case .gauge(let part, let whole) = gauge.style else { return nil }
                return [
                    "label": text(gauge.text), "part": Value(count: part),
                    "whole": Value(count: whole), "reading": text(gauge.value),
                ]
            }
            return ["type": "gauges", "gauges": .array(gauges)]
        case .box, .columns:
            let isCut = words.style == .columns(isCut: true)
            return ["type": "boxes", "isCut": .bool(isCut), "boxes": .array(figure.boxes.map(box))]
        case .watchers:
            let boxes = figure.boxes.map { watcher in
                var value = box(watcher)
                value["wires"] = .array(
                    watcher.wires.map {
                        ["label": text($0), "cargo": .array($1.map(text)), "isBack": .bool($2)]
                    })
                return value
            }
            return ["type": "watchers", "caption": text(words.text), "boxes": .array(boxes)]
        case .indented: return ["type": "indented", "figures": figures(of: figure.parts)]
        case .table(let rows):
            return ["type": "table", "rows": .array(rows.map { .array($0.map(text)) })]
        case .lanes(let names, let messages):
            let values = messages.map { message -> Value in
                [
                    "isLeft": .bool(message.isLeft), "course": .string(message.course.rawValue),
                    "caption": text(message.caption), "label": text(message.label),
                    "result": text(message.result),
                ]
            }
            return ["type": "lanes", "lanes": .array(names.map(text)), "messages": .array(values)]
        case .hidden, .group, .wire, .item: return nil
        }
    }

    private func box(_ box: Shape) -> Value {
        [
            "id": .string(box.thing.isEmpty ? box.id : box.thing), "title": text(box.words.text),
            "tone": tone(box.words), "figures": figures(of: box.parts),
        ]
    }
}
