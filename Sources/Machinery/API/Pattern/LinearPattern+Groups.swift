extension LinearPattern {
    /// A pattern that must match all of a text.
    package init(whole source: String) throws(Failure) {
        _ = try LinearPattern(source)
        try self.init("^(?:\(source))$")
    }

    /// Matches the start of `text`, and returns `template` with `$1` or `${1}` replaced by the captured groups. Returns
    /// nil if there is no match at the start.
    package func expand(_ template: String, matching text: String) -> String? {
        let scalars = Array(text.unicodeScalars)
        var tried: Set<Int> = []
        return slots(scalars.map(\.value), from: 0, &tried).map {
            Match(scalars, $0).expand(template)
        }
    }

    /// Returns up to `limit` non-overlapping matches in `text`, from left to right.
    package func allMatches(in text: String, limit: Int = .max) -> [Match] {
        let scalars = Array(text.unicodeScalars)
        let values = scalars.map(\.value)
        var found = [Match]()
        var start = 0
        var tried = Set<Int>()
        while start <= scalars.count, found.count < limit {
            if let match = slots(values, from: start, &tried).map({ Match(scalars, $0) }) {
                if match.range.upperBound != found.last?.range.upperBound { found.append(match) }
                start = max(start, match.range.upperBound - 1)
                tried = []
            }
            start += 1
        }
        return found
    }

    /// The parts of `text` before, between and after `matches`.
    package static func split(_ text: String, at matches: [Match]) -> [String] {
        let scalars = Array(text.unicodeScalars)
        return zip(
            [0] + matches.map(\.range.upperBound), matches.map(\.range.lowerBound) + [scalars.count]
        ).map { String(String.UnicodeScalarView(scalars[$0..<$1])) }
    }

    /// `text` with up to `limit` matches replaced.
    package func replacing(
        in text: String, limit: Int = .max, with replacement: (Match) throws -> String
    ) rethrows -> String {
        let matches = allMatches(in: text, limit: limit)
        return zip(Self.split(text, at: matches), try matches.map(replacement) + [""]).map(+)
            .joined()
    }

    /// One match with its groups.
    package struct Match: Sendable {
        /// The position of the match, counted in Unicode scalars.
        package let range: Range<Int>
        /// The whole match, followed by the text of each group. The list ends at the last group that matched.
        package let groups: [String?]

        fileprivate init(_ scalars: [Unicode.Scalar], _ slots: [Int: Int]) {
            range = slots[0, default: 0]..<slots[1, default: 0]
            groups = (0...(slots.keys.max() ?? 0) / 2).map { group in
                guard let start = slots[2 * group], let end = slots[2 * group + 1], start <= end
                else { return nil }
                return String(String.UnicodeScalarView(scalars[start..<end]))
            }
        }

        /// `template` with `$1` or `${1}` replaced by the groups.
        package func expand(_ template: String) -> String {
            var result = ""
            var rest = template[...]
            while let character = rest.popFirst() {
                let brace = rest.hasPrefix("{") ? 1 : 0
                let digits = rest.dropFirst(brace).prefix(3).prefix { $0.isNumber }
                guard character == "$", let group = Int(digits) else {
                    result.append(character)
                    continue
                }
                rest = rest.dropFirst(digits.count + 2 * brace)
                if group < groups.count { result += groups[group] ?? "" }
            }
            return result
        }
    }

    /// Tries the paths in the pattern's order. The time stays linear, because each instruction is
    /// tried only once at each position.
    private func slots(_ text: [UInt32], from start: Int, _ tried: inout Set<Int>) -> [Int: Int]? {
        var pending = [(place: 0, position: start, slots: [0: start])]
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
