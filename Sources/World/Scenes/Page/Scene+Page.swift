package import API
package import Phrases

extension Scene {
    /// Returns the `Scene` message of `page/messages.d.ts`, without `isChosen`.
    ///
    /// - Throws: A refusal with the scene's caption, if the scene has nothing to draw and is not `versions`.
    package func page(in language: Language) throws(SceneRefusal) -> Value {
        let isDrawn = film != nil || !shapes.forPage.isEmpty
        guard isDrawn || kind == .versions else { throw SceneRefusal(caption) }
        var page: Value = isDrawn ? ["drawing": drawing(in: language)] : value(in: language)
        page["zoom"] = .string(kind.rawValue)
        page["sentences"] = Value(texts: sentences(in: language))
        return page
    }

    /// Each hop includes only the shapes that differ from the previous hop. The first hop includes
    /// the shapes that differ from the current state.
    private func drawing(in language: Language) -> Value {
        let shapes = shapes.forPage
        let frames = [shapes] + (film?.hops ?? []).map(\.shapes.forPage)
        let bottom = frames.joined().map(\.bottom).max() ?? 0
        var value: Value = [
            "width": Value(count: Self.width), "height": Value(count: max(Self.height, bottom)),
            "shapes": .array(shapes.map { $0.value(in: language) }),
            "caption": .string(caption.text(in: language)), "cutCommand": .string(cutCommand),
        ]
        if let atRest { value["atRest"] = atRest.forPage.changes(since: shapes, in: language) }
        guard let film else { return value }
        value["film"] = [
            "key": .string(film.key), "title": .string(film.title.text(in: language)),
            "hops": .array(
                film.hops.enumerated().map { index, hop in
                    hop.value(
                        with: frames[index + 1].changes(since: frames[index], in: language),
                        in: language)
                }),
        ]
        return value
    }
}

extension [Shape] {
    /// Returns the changes that turn `old` into these shapes. `put` has the new and the changed shapes, and `drop`
    /// has the IDs of the removed shapes.
    fileprivate func changes(since old: [Shape], in language: Language) -> Value {
        var rest = Dictionary(zip(old.map(\.id), old.indices)) { first, _ in first }
        let changed = filter { shape in
            rest.removeValue(forKey: shape.id).map { old[$0] != shape } ?? true
        }
        return [
            "put": .array(changed.map { $0.value(in: language) }),
            "drop": Value(texts: rest.keys.sorted()),
        ]
    }
}

extension Hop {
    fileprivate func value(with changes: Value, in language: Language) -> Value {
        [
            "key": .string(key), "caption": .string(caption.text(in: language)),
            "flights": .array(flights.map { $0.value(in: language) }), "lit": Value(texts: lit),
            "details": .string(details.joined(separator: "\n")),
            "put": .array(changes.list("put")), "drop": .array(changes.list("drop")),
        ]
    }
}

extension Flight {
    fileprivate func value(in language: Language) -> Value {
        [
            "legs": Value(texts: legs.map(\.text)), "label": .string(label.text(in: language)),
            "cargo": .string(cargo.text(in: language)), "state": .string(state.rawValue),
            "head": .string(head.rawValue), "rest": [Value(count: rest.x), Value(count: rest.y)],
            "mark": mark.map { [Value(count: $0.x), Value(count: $0.y)] } ?? .null,
        ]
    }
}

extension Shape {
    fileprivate var bottom: Int { box.maxY + (form == .pod && !label.isEmpty ? 30 : 0) }

    /// Encodes the shape. Members that have their default value are omitted.
    fileprivate func value(in language: Language) -> Value {
        var value: Value = ["id": .string(id), "form": .string(form.rawValue)]
        if let path {
            value["path"] = .string(path.text)
            value["head"] = .string(head.rawValue)
        } else {
            value["box"] = .array([box.x, box.y, box.width, box.height].map { Value(count: $0) })
        }
        for (name, text) in [("label", label), ("note", note), ("remark", remark)]
        where !text.isEmpty {
            value[name] = .string(text.text(in: language))
        }
        for (name, text) in [
            ("thing", thing), ("member", member), ("opens", opens), ("command", command),
        ]
        where !text.isEmpty {
            value[name] = .string(text)
        }
        for case (let name, let number?) in [("hue", hue), ("share", share), ("count", count)] {
            value[name] = Value(count: number)
        }
        if state != .plain { value["state"] = .string(state.rawValue) }
        if !names.isEmpty { value["names"] = Value(texts: names) }
        if pulses { value["pulses"] = true }
        return value
    }
}
