extension LinearPattern {
    /// Returns up to `limit` matches, from left to right. If several alternatives match at one position, the one that
    /// comes first in the pattern wins.
    package func finds(in text: String, limit: Int = .max) -> [String] {
        let scalars = text.unicodeScalars.map(\.value)
        var found: [String] = []
        var start = 0
        while start <= scalars.count, found.count < limit {
            guard let end = end(ofMatchAt: start, in: scalars) else {
                start += 1
                continue
            }
            var part = String.UnicodeScalarView()
            part.append(contentsOf: scalars[start..<end].compactMap(Unicode.Scalar.init))
            found.append(String(part))
            start = max(end, start + 1)
        }
        return found
    }
}
