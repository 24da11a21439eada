extension String {
    /// The parts between `separator`s, or each code point if it is empty.
    ///
    /// It compares bytes: to Swift CR LF is one `Character`, in which `split` finds no `"\n"`.
    package func parts(between separator: String) -> [String] {
        guard !separator.isEmpty else { return unicodeScalars.map(String.init) }
        return Array(utf8).split(separator: Array(separator.utf8), omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
    }
}
