/// What `${x#...}`, `${x/.../...}` and `${x:1:2}` do to a text.
enum Trimming {
    static func trim(_ text: String, _ glob: Glob, fromEnd: Bool, longest: Bool) -> String {
        let scalars = Array(text.unicodeScalars)
        let lengths = longest ? Array((0...scalars.count).reversed()) : Array(0...scalars.count)
        for length in lengths {
            if fromEnd, glob.matches(scalars.suffix(length)) {
                return string(scalars.dropLast(length))
            }
            if !fromEnd, glob.matches(scalars.prefix(length)) {
                return string(scalars.dropFirst(length))
            }
        }
        return text
    }

    static func replace(
        _ text: String, _ glob: Glob, all: Bool, anchor: Character?,
        _ new: (_ found: String) -> String
    ) -> String {
        if let anchor, !glob.hasWildcards, glob.plainText.isEmpty {
            return anchor == "#" ? new("") + text : text + new("")
        }
        if text.isEmpty, glob.hasWildcards, glob.matches("") { return new("") }
        let scalars = Array(text.unicodeScalars)
        var result = String.UnicodeScalarView()
        var index = 0
        var isDone = false
        while index <= scalars.count {
            let mayStart = !isDone && (anchor != "#" || index == 0)
            if mayStart, let end = longestMatch(scalars, glob, from: index, anchor: anchor),
                end > index
            {
                result.append(contentsOf: new(string(scalars[index..<end])).unicodeScalars)
                index = end
                isDone = !all
                continue
            }
            if index < scalars.count { result.append(scalars[index]) }
            index += 1
        }
        return String(result)
    }

    private static func longestMatch(
        _ scalars: [Unicode.Scalar], _ glob: Glob, from start: Int, anchor: Character?
    ) -> Int? {
        guard start < scalars.count else { return nil }
        if !glob.hasWildcards {
            let length = glob.plainText.unicodeScalars.count
            guard length > 0, start + length <= scalars.count else { return nil }
            if anchor == "%", start + length != scalars.count { return nil }
            return glob.matches(scalars[start..<start + length]) ? start + length : nil
        }
        for end in stride(from: scalars.count, to: start, by: -1) {
            if glob.matches(scalars[start..<end]) { return end }
            if anchor == "%" { return nil }
        }
        return nil
    }

    static func substring(_ text: String, from offset: Int, count: Int?) -> String {
        let scalars = Array(text.unicodeScalars)
        let start = offset < 0 ? max(0, scalars.count &+ offset) : min(offset, scalars.count)
        if offset < 0, scalars.count &+ offset < 0 { return "" }
        var end = scalars.count
        if let count {
            end = count < 0 ? max(start, scalars.count &+ count) : start + min(count, end - start)
        }
        return string(scalars[start..<end])
    }

    private static func string(_ scalars: ArraySlice<Unicode.Scalar>) -> String {
        var view = String.UnicodeScalarView()
        view.append(contentsOf: scalars)
        return String(view)
    }
}
