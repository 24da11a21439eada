package import Kubectl

/// What the completer knows about the foreground shell and the cluster.
///
/// Implementations must not change anything: completion is not part of a session.
package protocol CompletionContext {
    /// Every word that can begin a command, sorted.
    var commands: [String] { get }

    /// The names of the shell's variables, sorted.
    var variables: [String] { get }

    var home: String { get }
    var workingDirectory: String { get }

    /// Returns the sorted entries of `folder`, or an empty list if the folder cannot be read.
    func entries(of folder: String) -> [CompletionEntry]

    /// Returns the expansion of the shell alias `word`, or nil if `word` is not an alias.
    func alias(_ word: String) -> String?

    /// Returns the subcommands of `program`. A subcommand may have several words, such as
    /// `pace real` for `clock`.
    func subcommands(of program: String) -> [String]

    /// The cluster as kubectl sees it from the foreground shell.
    var kubectl: any KubectlCompletionSource { get }
}

/// One file or folder.
package struct CompletionEntry: Sendable, Hashable {
    package var name: String
    package var isFolder: Bool

    package init(_ name: String, isFolder: Bool = false) {
        self.name = name
        self.isFolder = isFolder
    }
}
