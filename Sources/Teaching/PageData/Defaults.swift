/// Limits and delays of the page.
package enum Defaults {
    /// How often the map is redrawn while nothing is written in the cluster.
    static let restingMap = Duration.seconds(5)
    /// How long a new scene is delayed, so that the prompt appears first.
    static let sceneDelay = Duration.milliseconds(60)
    /// How long a new scene is delayed after a change that no command made. Its animation takes longer than this.
    static let filmDelay = Duration.milliseconds(900)
    /// The longest line or paste that a page may send. Unit: bytes.
    package static let pasteBytes = 250_000
    /// How many files the page's editor offers; it opens others by their names.
    static let pageFiles = 300
    /// The largest file of the page's editor, and the largest answer in its web tab. Unit: bytes.
    package static let pageTextBytes = 30_000
    /// How much of a burst of output the page receives. Unit: bytes.
    static let pagePrintedBytes = 16 << 10
}
