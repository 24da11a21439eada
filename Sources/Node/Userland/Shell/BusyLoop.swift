/// Detects a loop that, after its first iteration, never ends and has no visible effect.
///
/// ```
/// while true; do :; done        while [ 1 ]; do i=$((i + 1)); done        until false; do echo x > /dev/null; done
/// ```
/// Courses use such loops to generate load. The shell charges CPU time for the loops without running them (`Work`).
struct BusyLoop {
    private let functions: Set<String>
    /// Whether the loop may update counters. False if a trap, a prompt or `set -e` could see the counters.
    private let mayCount: Bool

    private static let comparisons: Set<String> = ["-eq", "-ne", "-lt", "-le", "-gt", "-ge"]

    /// Returns nil under `set -x`, which prints each command.
    init?(_ state: ShellState) {
        guard !state.options.contains(.xtrace) else { return nil }
        functions = Set(state.functions.keys)
        mayCount = !state.isInteractive && state.traps.isEmpty && !state.options.contains(.errexit)
    }

    /// Whether `condition` always gives the same status and has no effect.
    func isConstant(_ condition: Script) -> Bool {
        all(condition) { command in
            guard command.redirections.isEmpty else { return false }
            if case .arithmetic(let word) = command.kind { return Self.isConstant(word) }
            guard case .simple(let assignments, let words) = command.kind, assignments.isEmpty
            else { return false }
            switch builtin(words) {
            case ":", "true", "false": return words.allSatisfy(expandsSilently)
            case "[", "test":
                return words.dropFirst().allSatisfy { word in
                    guard let text = word.plainText else { return false }
                    return Self.comparisons.contains(text)
                        || text.allSatisfy { $0.isLetter || $0.isNumber || "=]".contains($0) }
                }
            default: return false
            }
        }
    }

    /// Whether an arithmetic expression is empty or a plain number.
    static func isConstant(_ word: Word) -> Bool {
        text(of: word.parts)?.allSatisfy { $0.isNumber || $0.isWhitespace } == true
    }

    /// Whether `body` never leaves the loop and has no visible effect.
    func isSilent(_ body: Script) -> Bool {
        all(body) { command in
            let discards = command.redirections.contains { $0.descriptor == 1 }
            guard command.redirections.allSatisfy({ $0.target.plainText == "/dev/null" }) else {
                return false
            }
            switch command.kind {
            case .group(let script): return isSilent(script)
            case .arithmetic(let word): return isSilent(counting: word)
            case .simple(let assignments, let words):
                guard assignments.allSatisfy(isSilent), words.allSatisfy(expandsSilently) else {
                    return false
                }
                let name = builtin(words)
                return words.isEmpty || [":", "true", "false"].contains(name)
                    || name == "echo" && discards
                    || name == "let" && mayCount
            default: return false
            }
        }
    }

    /// Whether an arithmetic expression changes only counters that nothing else can read.
    func isSilent(counting word: Word) -> Bool {
        Self.isConstant(word) || mayCount && expandsSilently(word)
    }

    /// Allows only constants and arithmetic, because a growing string could exhaust the memory.
    private func isSilent(_ assignment: Assignment) -> Bool {
        guard !assignment.isAppending, assignment.index == nil else { return false }
        if assignment.value.parts.count == 1, case .arithmetic(let word) = assignment.value.parts[0]
        {
            return isSilent(counting: word)
        }
        return Self.text(of: assignment.value.parts) != nil
    }

    private func expandsSilently(_ word: Word) -> Bool {
        word.parts.allSatisfy { part in
            switch part {
            case .literal, .quoted: true
            case .doubleQuoted(let parts): expandsSilently(Word(parts: parts))
            case .arithmetic(let word): isSilent(counting: word)
            case .parameter(let parameter):
                if case .none = parameter.modifier { parameter.index == nil } else { false }
            case .command, .processInput, .processOutput, .list: false
            }
        }
    }

    private func builtin(_ words: [Word]) -> String? {
        words.first?.plainText.flatMap { functions.contains($0) ? nil : $0 }
    }

    /// Whether `script` consists only of single foreground commands that pass `test`.
    private func all(_ script: Script, pass test: (Command) -> Bool) -> Bool {
        script.items.allSatisfy { item in
            !item.isBackground
                && ([item.list.first] + item.list.rest.map(\.pipeline)).allSatisfy {
                    !$0.isTimed && $0.commands.count == 1 && test($0.commands[0])
                }
        }
    }

    /// The literal text of `parts`; nil if they contain an expansion.
    private static func text(of parts: [WordPart]) -> String? {
        var text = ""
        for part in parts {
            switch part {
            case .literal(let piece), .quoted(let piece): text += piece
            case .doubleQuoted(let inner):
                guard let piece = Self.text(of: inner) else { return nil }
                text += piece
            default: return nil
            }
        }
        return text
    }
}
