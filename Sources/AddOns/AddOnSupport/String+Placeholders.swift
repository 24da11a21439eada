import Encoding

extension String {
    /// Replaces each `%KEY%` of an embedded file with the value for `KEY`. The image catalog uses this syntax too.
    ///
    /// Any other `%` is kept, such as those of Helm's `printf "%s-%s"`. The values are not searched
    /// for placeholders, so they may come from a user.
    package func filling(_ values: [String: String]) -> String {
        var rest = parts(between: "%")[...]
        var text = rest.popFirst() ?? ""
        while let part = rest.popFirst() {
            if let value = values[part], let following = rest.popFirst() {
                text += value + following
            } else {
                text += "%" + part
            }
        }
        return text
    }
}
