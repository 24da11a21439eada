import Userland

/// Splits a command line into pipelines, and each pipeline into programs with their arguments.
///
/// ```
///   X=1 ls -l | wc > n; pwd      [[["ls", "-l"], ["wc"]], [["pwd"]]]
/// ```
package struct CommandWords {
    /// Each command as a pipeline of programs. Redirections, assignments and quotes are left out.
    package private(set) var commands: [[[String]]] = []

    package init(_ line: String) {
        var pipeline: [[String]] = [[]]
        var isTarget = false
        for token in ShellTokens(line).tokens + [.separator("\n")] {
            switch token {
            case .word(let word, _):
                let last = pipeline.count - 1
                let isAssignment = pipeline[last].isEmpty && ShellTokens.isAssignment(word)
                if !isTarget, !isAssignment { pipeline[last].append(word) }
            case .redirection: break
            case .separator("|"), .separator("|&"): pipeline.append([])
            case .separator:
                if pipeline != [[]] { commands.append(pipeline) }
                pipeline = [[]]
            }
            isTarget = token.isRedirection
        }
    }
}
