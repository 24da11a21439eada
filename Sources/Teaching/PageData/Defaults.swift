/// Limits and delays of the page.
package enum Defaults {
    /// The interval at which the cluster's diagram is redrawn while no object is written.
    static let restingMap = Duration.seconds(5)
    /// How long a new scene is delayed, so that the prompt appears first.
    static let sceneDelay = Duration.milliseconds(60)
    /// How long a new scene is delayed after a change that no command caused. The scene's animation
    /// lasts longer than this.
    static let filmDelay = Duration.milliseconds(900)
    /// The maximum number of bytes in a line or paste that a page may send.
    package static let pasteBytes = 250_000
    /// The maximum number of files that the page's editor lists. Other files can be opened by name.
    static let pageFiles = 300
    /// The maximum number of bytes in a file in the page's editor, and in a response in the page's web tab.
    package static let pageTextBytes = 30_000
    /// If a burst of output is too long to send in full, the page receives only this many bytes from its end.
    static let pagePrintedBytes = 16 << 10
}
