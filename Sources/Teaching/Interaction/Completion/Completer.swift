import Kubectl
import Userland

/// Completes the word at the cursor, using the syntax of the foreground shell and of kubectl.
///
/// The completer has no side effects, and learns about files, programs and the cluster from a `CompletionContext`.
///
/// Tab does not complete `-l` selectors, JSONPaths or URLs, and offers object names
/// regardless of the current user's permissions.
package struct Completer {
    private let context: any CompletionContext

    package init(_ context: any CompletionContext) { self.context = context }

    /// Returns the candidates for the word at `cursor`, which is a byte offset into `line`.
    package func complete(_ line: String, cursor: Int) -> Completion {
        let typed = TypedWords(line, cursor: cursor)
        let partial = typed.partial
        let variables = variables(typed)
        var words = variables ?? candidates(typed, expandingAlias: true)
        words = Array(Set(words.filter { $0.hasPrefix(partial) })).sorted()
        let quote = typed.quote.map(String.init) ?? ""
        if quote.isEmpty {
            // Offer only candidates that the shell reads as one plain word.
            words = words.filter { variables != nil || $0.allSatisfy(Self.isPlain) }
        } else if words.count == 1, words[0].last != "/" {
            words[0] += quote
        }
        return Completion(start: typed.start, candidates: words.map { quote + $0 })
    }

    private static func isPlain(_ character: Character) -> Bool {
        !" \t\n'\"\\`$&|;<>()*?[]#!{}".contains(character)
    }

    // MARK: - What may stand here

    /// Completes a variable name, as in `$NA│` or `${NA│`. Returns nil if no variable is being typed.
    private func variables(_ typed: TypedWords) -> [String]? {
        guard typed.quote != "'", let dollar = typed.partial.lastIndex(of: "$") else { return nil }
        let head = typed.partial[..<dollar]
        let name = typed.partial[dollar...].dropFirst()
        if name.hasPrefix("{") { return context.variables.map { head + "${\($0)}" } }
        guard name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }) else {
            return nil
        }
        return context.variables.map { head + "$\($0)" }
    }

    private func candidates(_ typed: TypedWords, expandingAlias: Bool) -> [String] {
        if typed.isRedirection { return files(typed.partial) }
        guard let first = typed.before.first else {
            if ShellTokens.isAssignment(typed.partial) { return files(typed.partial) }
            return typed.partial.contains("/") ? files(typed.partial) : context.commands
        }
        var words = typed.before
        if expandingAlias, let text = context.alias(first) {
            words = text.split(separator: " ").map(String.init) + words.dropFirst()
        }
        return arguments(words, typed)
    }

    private func arguments(_ words: [String], _ typed: TypedWords) -> [String] {
        let program = words.first?.split(separator: "/").last.map(String.init) ?? ""
        let rest = Array(words.dropFirst())
        switch program {
        case "kubectl":
            let completer = KubectlCompleter(context.kubectl)
            switch completer.offer(before: rest, partial: typed.partial, after: typed.after) {
            case .words(let words): return words
            case .files: return files(typed.partial)
            case .command: return []
            }
        case "cd", "rmdir": return files(typed.partial, onlyFolders: true)
        case "export", "readonly", "unset":
            let isValue = typed.partial.contains("=")
            return isValue ? files(typed.partial) : context.variables
        case "command", "type", "which": return context.commands
        case "watch", "sudo", "time":
            let command = Array(rest.drop { $0.hasPrefix("-") || Double($0) != nil })
            guard let first = command.first else { return context.commands }
            return arguments(
                (context.alias(first)?.split(separator: " ").map(String.init) ?? [first])
                    + command.dropFirst(), typed)
        default: break
        }
        if let words = subcommands(of: program, rest),
            !words.isEmpty || !["helm", "kubeadm", "ssh"].contains(program)
        {
            return words
        }
        return typed.partial.hasPrefix("-") ? [] : files(typed.partial)
    }

    /// Returns the subcommands that can follow the words `rest`; nil if `program` has no subcommands.
    private func subcommands(of program: String, _ rest: [String]) -> [String]? {
        let paths = context.subcommands(of: program).map { $0.split(separator: " ") }
        guard !paths.isEmpty else { return nil }
        return paths.compactMap { path in
            guard path.count > rest.count, zip(path, rest).allSatisfy({ $0 == $1 }) else {
                return nil
            }
            return String(path[rest.count])
        }
    }

    // MARK: - Files

    /// Returns the files and folders that begin with `partial`. In `name=pa│`, only the part after `=` is used.
    private func files(_ partial: String, onlyFolders: Bool = false) -> [String] {
        let sign = partial.lastIndex(of: "=").map { partial.index(after: $0) }
        let typed = partial[(sign ?? partial.startIndex)...]
        let slash = typed.lastIndex(of: "/").map { typed.index(after: $0) } ?? typed.startIndex
        let head = partial[..<slash]
        let leaf = typed[slash...]
        return context.entries(of: folder(String(typed[..<slash]))).compactMap { entry in
            if entry.name.hasPrefix("."), !leaf.hasPrefix(".") { return nil }
            if onlyFolders, !entry.isFolder { return nil }
            return head + entry.name + (entry.isFolder ? "/" : "")
        }
    }

    /// Returns the absolute path of a typed folder.
    private func folder(_ typed: String) -> String {
        if typed.hasPrefix("~/") { return context.home + typed.dropFirst() }
        if typed.hasPrefix("/") { return typed }
        return context.workingDirectory + "/" + typed
    }
}
