/// Where the text in a pipe, a file, a variable or on the screen comes from.
///
/// ```
/// kubectl get pods > a; ls; grep web a     what grep prints comes from grep and kubectl, but not from ls
/// ```
package struct Origin: Hashable, Sendable {
    /// Whether all of the text was computed only from what the user typed.
    package internal(set) var isInvented: Bool
    /// The program runs (`TypedWork.run`) that the text has passed through.
    package private(set) var runs: Set<Int> = []

    /// The origin of text that no typed command has written.
    package static let world = Origin(isInvented: false)
    /// The origin of empty text.
    package static let nothing = Origin(isInvented: true)

    /// The most runs that an origin keeps. The oldest run is dropped, so that shell loops do not get ever slower.
    private static let mostRuns = 64

    /// Merges `other` into this origin, for text that combines both.
    package mutating func add(_ other: Origin) {
        isInvented = isInvented && other.isInvented
        for run in other.runs { add(run: run) }
    }

    mutating func add(run: Int) {
        guard !runs.contains(run) else { return }
        runs.insert(run)
        if runs.count > Self.mostRuns, let oldest = runs.min() { runs.remove(oldest) }
    }
}
