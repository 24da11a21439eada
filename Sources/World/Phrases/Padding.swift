import Encoding

extension String {
    /// The text with blanks behind it until it is `width` columns wide; never shorter than it was.
    package func padding(to width: Int) -> String {
        self + String(repeating: " ", count: max(0, width - reduce(0) { $0 + $1.columns }))
    }
}
