/// A part of the feedback in a teacher's table.
package struct FeedbackPart: Sendable {
    package let text: String
    /// True if Kubarium wrote this part to explain a mark; false if the teacher wrote it.
    package let isReason: Bool

    package init(_ text: String, isReason: Bool) {
        self.text = text
        self.isReason = isReason
    }
}
