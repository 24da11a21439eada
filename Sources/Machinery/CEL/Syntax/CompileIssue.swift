/// A compile error in an expression, formatted as cel-go does:
///
/// ```
/// ERROR: <input>:1:6: undefined field 'z'
///  | self.z == 1
///  | .....^
/// ```
package struct CompileIssue: Error, Hashable, Sendable {
    package var message: String
    /// The position, as the number of characters before it.
    package var place: Int

    /// The issue, together with the line of `source` in which it occurs.
    ///
    /// The marker is aligned under the position; non-ASCII characters count as two columns.
    package func text(in source: String) -> String {
        // An empty source has no line to show.
        if source.isEmpty { return "ERROR: <input>:1:0: \(message)" }
        var line = 1
        var column = 0
        for character in source.unicodeScalars.prefix(place) {
            if character == "\n" {
                line += 1
                column = 0
            } else {
                column += 1
            }
        }
        let lines = source.split(separator: "\n", omittingEmptySubsequences: false)
        let shown = line <= lines.count ? String(lines[line - 1]) : ""
        let characters = Array(shown.unicodeScalars)
        let dots = characters.prefix(column).map { $0.isASCII ? "." : "．" }.joined()
        let mark = column >= characters.count || characters[column].isASCII ? "^" : "＾"
        return "ERROR: <input>:\(line):\(column + 1): \(message)\n | \(shown)\n | \(dots)\(mark)"
    }
}
