/// A dictionary key that compares strings by their bytes, as Go's maps do.
package struct ExactString: Hashable, Sendable {
    private let text: String

    package init(_ text: String) { self.text = text }

    package static func == (left: ExactString, right: ExactString) -> Bool {
        left.text.hasSameBytes(as: right.text)
    }

    package func hash(into hasher: inout Hasher) {
        text.withBytes { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
        // A separator that never occurs in UTF-8, so that "a", "bc" and "ab", "c" differ.
        hasher.combine(0xFF as UInt8)
    }
}
