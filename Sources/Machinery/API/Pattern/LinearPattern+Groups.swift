extension LinearPattern {
    /// A pattern that must match all of a text.
    package init(whole source: String) throws(Failure) {
        _ = try LinearPattern(source)
        try self.init("^(?:\(source))$")
    }

    /// `template` with `$1` or `${1}` replaced by the groups of a match at the start of `text`; nil
    /// without such a match.
    package func expand(_ template: String, matching text: String) -> String? {
        let scalars = Array(text.unicodeScalars)
        guard let slots = slots(scalars.map(\.value)) else { return nil }
        var (result, rest) = ("", template[...])
        while let character = rest.popFirst() {
            let brace = rest.hasPrefix("{") ? 1 : 0
            let digits = rest.dropFirst(brace).prefix(3).prefix { $0.isNumber }
            guard character == "$", let group = Int(digits) else {
                result.append(character)
                continue
            }
            rest = rest.dropFirst(digits.count + 2 * brace)
            if let start = slots[2 * group], let end = slots[2 * group + 1], start <= end {
                result.unicodeScalars.append(contentsOf: scalars[start..<end])
            }
        }
        return result
    }

    /// Tries the paths in the pattern's order. The time stays linear, because each instruction is
    /// tried only once at each position.
    private func slots(_ text: [UInt32]) -> [Int: Int]? {
        var tried: Set<Int> = []
        var pending = [(place: 0, position: 0, slots: [0: 0])]
        while var path = pending.popLast() {
            guard tried.insert(path.position * program.count + path.place).inserted else {
                continue
            }
            path.place += 1
            switch program[path.place - 1] {
            case .accept:
                path.slots[1] = path.position
                return path.slots
            case .match(let set):
                guard path.position < text.count, set.contains(text[path.position]) else {
                    continue
                }
                path.position += 1
            case .assert(let assertion):
                guard Self.holds(assertion, text, path.position) else { continue }
            case .save(let slot): path.slots[slot] = path.position
            case .jump(let target): path.place = target
            case .split(let first, let second):
                pending.append((second, path.position, path.slots))
                path.place = first
            }
            pending.append(path)
        }
        return nil
    }
}
