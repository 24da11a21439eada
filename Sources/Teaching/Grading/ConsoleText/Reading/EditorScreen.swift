import Labs

/// Tells what a console text says about an editor, which a replay cannot open.
///
/// An editor has a screen of its own, and that is gone when it ends. What remains is:
/// ```
/// nano FILE, vi FILE          the file as it was saved: the replay writes it
/// kubectl edit, not changed   "Edit cancelled, no changes made.": the cluster stays as it is
/// kubectl edit, saved         "deployment.apps/web edited": the change itself is not shown
/// ```
enum EditorScreen {
    private static let cancellations = [
        "Edit cancelled, no changes made.", "Edit cancelled, saved file was empty.",
    ]

    /// Whether an output has the message of an editor that could not be opened, as in a pipe.
    static func hasRefusal(_ output: [String]) -> Bool { output.contains(where: isRefusal) }

    /// `replayed` as it would be if the editor of `kubectl edit` had been left without a change.
    ///
    /// Returns nil unless `claimed` says that this happened.
    static func cancelled(_ replayed: [String], as claimed: [String]) -> [String]? {
        guard let message = cancellations.first(where: claimed.map(\.withoutBlankEnd).contains),
            let index = replayed.firstIndex(where: isRefusal), index + 1 < replayed.count,
            replayed[index + 1].hasPrefix("error: there was a problem with the editor")
        else { return nil }
        var output = replayed
        output.replaceSubrange(index...(index + 1), with: [message])
        return output
    }

    private static func isRefusal(_ line: String) -> Bool {
        line.drop(while: \.isLetter).hasPrefix(": there is no screen to edit on;")
    }
}
