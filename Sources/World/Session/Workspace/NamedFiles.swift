import Encoding
import Machine
import Userland

/// Finds the workspace files that a command line mentions. Nothing is run, so variables and patterns are not expanded.
///
/// ```
/// kubectl create cm a --from-env-file=app/.env    app/.env
/// cd app && cat .env                              app/.env
/// echo .env >> .gitignore                         .gitignore
/// ```
struct NamedFiles {
    /// Candidate paths below the home. Most are just words of the line, and do not name a file.
    private(set) var names: Set<String> = []
    private let process: Process
    /// The working directory at the present place in the line.
    private var folder: String

    /// - Parameter process: The shell that is going to run `line`.
    init(in line: String, for process: Process) {
        self.process = process
        folder = process.workingDirectory
        var program: String?
        var isTarget = false
        for token in ShellTokens(line).tokens {
            switch token {
            case .separator: program = nil
            case .redirection: break
            case .word(let word, _):
                if isTarget { add(word) } else { take(word, of: program) }
                if !isTarget { program = program ?? word }
            }
            isTarget = token.isRedirection
        }
    }

    /// - Parameter program: The command's first word, or nil if `word` itself is the first word.
    private mutating func take(_ word: String, of program: String?) {
        if word.hasPart("$(") || word.hasPart("`") { return add(word) }
        if program == "echo" || program == "printf" || word.hasPrefix("--exclude") { return }
        // Ignore a line with only a name, such as a line of a here-document for `.gitignore`.
        if program == nil, !word.hasPart("/"), !word.hasPart("=") { return }
        if program == "cd" { folder = path(of: word) } else { add(word) }
    }

    /// Adds each part of `word`, such as `.env` in `--from-file=key=.env`.
    private mutating func add(_ word: String) {
        let parts = word.split { $0.isWhitespace || "'\"`=,:@<>|&;()".contains($0) }
        for part in [word] + parts.map({ String($0) }) {
            if let name = Workspace.name(inHome: path(of: part)) { names.insert(name) }
        }
    }

    private func path(of word: String) -> String {
        let starts = ["~": Workspace.home, "$HOME": Workspace.home, "$PWD": folder]
        let first = String(word.prefix { $0 != "/" })
        if let start = starts[first] {
            return process.resolve(start + String(word.dropFirst(first.count)))
        }
        return process.resolve(word.hasPrefix("/") ? word : folder + "/" + word)
    }
}

extension SessionTerminal {
    /// Returns the workspace names that `line` would refer to if it were typed here now.
    package func workspaceNames(in line: String) -> Set<String> {
        guard reader == .shellOnMaster, let shell else { return [] }
        return NamedFiles(in: line, for: shell.process).names
    }
}
