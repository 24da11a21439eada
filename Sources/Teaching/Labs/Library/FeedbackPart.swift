/// A part of the feedback in a teacher's table.
package struct FeedbackPart: Sendable {
    package let text: String
    /// Whether Kubarium has written the part to explain a mark. Otherwise the teacher has written it.
    package let isReason: Bool

    package init(_ text: String, isReason: Bool) {
        self.text = text
        self.isReason = isReason
    }
}
