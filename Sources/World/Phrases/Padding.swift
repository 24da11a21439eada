import Encoding

extension String {
    /// The text with spaces appended until it is `width` columns wide. It is never truncated.
    package func padding(to width: Int) -> String {
        self + String(repeating: " ", count: max(0, width - reduce(0) { $0 + $1.columns }))
    }
}
