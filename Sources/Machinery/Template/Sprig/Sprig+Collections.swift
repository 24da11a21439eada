import API
import Encoding

/// Lists and maps.
extension Sprig {
    mutating func addLists() {
        for name in ["list", "tuple"] { all[name] = Function(0, orMore: true) { .list($0.values) } }
        all["first"] = Function(1) { try $0.list(0).first ?? Datum.none }
        all["last"] = Function(1) { try $0.list(0).last ?? Datum.none }
        all["rest"] = Function(1) { .list(Array(try $0.list(0).dropFirst())) }
        all["initial"] = Function(1) { .list(try $0.list(0).dropLast()) }
        all["reverse"] = Function(1) { .list(try $0.list(0).reversed()) }
        for name in ["append", "push"] {
            all[name] = Function(2) { .list(try $0.list(0) + [$0[1]]) }
        }
        all["prepend"] = Function(2) { .list(try [$0[1]] + $0.list(0)) }
        all["concat"] = Function(0, orMore: true) { .list(try $0.values.indices.flatMap($0.list)) }
        all["compact"] = Function(1) { .list(try $0.list(0).filter(\.isTrue)) }
        all["has"] = Function(2) {
            .bool(try !$0[1].isNil && $0.list(1).contains(where: $0[0].isSame))
        }
        all["without"] = Function(1, orMore: true) { call in
            .list(
                try call.list(0).filter { try !call.values.dropFirst().contains(where: $0.isSame) })
        }
        all["sortAlpha"] = Function(1) {
            Datum(
                texts: try Self.words($0[0].items ?? [$0[0]]).sorted {
                    $0.utf8.lexicographicallyPrecedes($1.utf8)
                })
        }
        all["toStrings"] = Function(1) { Datum(texts: try Self.words($0[0].items ?? [$0[0]])) }
        all["uniq"] = Function(1) {
            var seen: Set<String> = []
            return .list(
                try $0.list(0).filter { seen.insert(try GoFormat.text(of: $0, verb: "!")).inserted }
            )
        }
        all["chunk"] = Function(2) {
            let (size, items) = try ($0.int(0), $0.list(1))
            guard size > 0 else {
                throw TemplateError("runtime error: makeslice: len out of range")
            }
            return .list(
                stride(from: 0, to: items.count, by: size).map {
                    .list(Array(items[$0...].prefix(size)))
                })
        }
        // Sprig's `slice` replaces Go's `slice`, and accepts only lists.
        all["slice"] = Function(1, orMore: true) {
            let items = try $0.list(0)
            let start = $0.values.count > 1 ? Self.whole($0[1]) : 0
            let end = $0.values.count > 2 ? Self.whole($0[2]) : items.count
            guard items.isEmpty || 0 <= start && start <= end && end <= items.count else {
                throw TemplateError("reflect.Value.Slice: slice index out of bounds")
            }
            return items.isEmpty ? Datum.none : .list(Array(items[start..<end]))
        }
    }

    /// Upstream: mergo. Without `overwrites`, an empty, 0 or false value in `target` is treated as missing.
    private static func merge(
        _ source: TemplateMap, into target: TemplateMap, overwrites: Bool, _ run: TemplateRun
    ) throws {
        try run.budget.enter()
        defer { run.budget.leave() }
        run.changedMaps.append(target)
        for (name, new) in source.sorted {
            if let inner = new.map, let old = target.members[name]?.map, !old.members.isEmpty {
                try merge(inner, into: old, overwrites: overwrites, run)
            } else if overwrites || !new.isNil && target.members[name]?.isTrue != true {
                target.members[name] = new
            }
        }
    }

    private static func copy(_ datum: Datum) -> Datum {
        if case .list(let items) = datum { return .list(items.map(copy)) }
        return datum.map.map { .map(TemplateMap($0.members.mapValues(copy))) } ?? datum
    }

    mutating func addMaps() {
        all["dict"] = Function(0, orMore: true) { call in
            Datum(
                members: try stride(from: 0, to: call.values.count, by: 2).map {
                    (try call[$0].printed(), call.values.dropFirst($0 + 1).first ?? .string(""))
                })
        }
        all["get"] = Function(2) { try $0.map(0).members[$0.text(1)] ?? .string("") }
        for (name, count) in [("set", 3), ("unset", 2)] {
            all[name] = Function(count) {
                if count == 3, case .none = $0[0] {
                    throw TemplateError("assignment to entry in nil map")
                }
                try $0.map(0).members[$0.text(1)] = $0.values.dropFirst(2).first.map {
                    $0.isNil ? .null : $0
                }
                return .map(try $0.map(0))
            }
        }
        all["pluck"] = Function(1, orMore: true) { call in
            .list(
                try call.values.indices.dropFirst().compactMap {
                    try call.map($0).members[call.text(0)]
                })
        }
        all["hasKey"] = Function(2) { .bool(try $0.map(0).members[$0.text(1)] != nil) }
        all["keys"] = Function(0, orMore: true) { call in
            Datum(texts: try call.values.indices.flatMap { try call.map($0).sorted.map(\.key) })
        }
        all["values"] = Function(1) { .list(try $0.map(0).sorted.map(\.value)) }
        for (name, keeps) in [("pick", true), ("omit", false)] {
            all[name] = Function(1, orMore: true) { call in
                let names = try call.values.indices.dropFirst().map(call.text)
                return .map(
                    TemplateMap(try call.map(0).members.filter { names.contains($0.key) == keeps }))
            }
        }
        for (name, overwrites) in [("merge", false), ("mergeOverwrite", true)] {
            all[name] = Function(1, orMore: true) { call in
                let target = try call.map(0)
                for index in call.values.indices.dropFirst() {
                    try Self.merge(call.map(index), into: target, overwrites: overwrites, call.run)
                }
                return .map(target)
            }
        }
        all["deepCopy"] = Function(1) {
            try $0[0].checkSize()
            return Self.copy($0[0])
        }
        all["dig"] = Function(3, orMore: true) { call in
            var found = call[call.values.count - 1]
            for index in 0..<call.values.count - 2 {
                guard let map = found.map else {
                    throw TemplateError(
                        "interface conversion: interface {} is \(found.typeName), not map[string]interface {}"
                    )
                }
                guard let inner = map.members[try call.text(index)] else {
                    return call[call.values.count - 2]
                }
                found = inner
            }
            return found
        }
    }
}
