import Machine
package import Simulation

/// A terminal that knows which shell reads its lines, so that a prompt can complete words as that
/// shell would understand them.
package protocol ShellTerminal: Terminal, AnyObject {
    /// The foreground shell. When it ends, its parent shell takes its place again.
    var shell: ShellSession? { get set }
    /// The terminal's name within its session; empty for the first terminal.
    var name: String { get }
}

extension ShellTerminal {
    package var name: String { "" }
}

extension ShellSession {
    /// Makes this the terminal's foreground shell. Returns a closure that restores the previous
    /// one.
    package func becomeForeground(at terminal: any Terminal) -> @Sendable () -> Void {
        guard let seat = terminal as? any ShellTerminal else { return {} }
        let outer = seat.shell
        seat.shell = self
        TypedWork.report(.change(.shell))
        return { seat.shell = outer }
    }

    // MARK: - What can be typed

    /// The names of all available commands, sorted and without duplicates.
    package var commandNames: [String] {
        var names = Set(Builtins.table.keys).subtracting(Builtins.refused.keys)
        names.formUnion(Builtins.reserved)
        names.formUnion(shellState.functions.keys)
        names.formUnion(shellState.aliases.keys)
        let files = process.files
        for folder in (shellState.value("PATH") ?? "").split(separator: ":") {
            for name in (try? files.list(String(folder))) ?? [] {
                guard let status = try? files.stat("\(folder)/\(name)") else { continue }
                if status.kind != .directory, status.mode & 0o111 != 0 { names.insert(name) }
            }
        }
        return names.sorted()
    }

    /// The names of all variables that are set, sorted.
    package var variableNames: [String] { shellState.variables.keys.sorted() }

    /// The environment that this shell passes to the programs that it starts.
    package var environment: [String: String] { shellState.environment }

    /// What an alias stands for.
    package func alias(_ name: String) -> String? { shellState.aliases[name] }

    /// Whether `line` ends with a pager, as `kubectl explain pod | less` does.
    package func endsInPager(_ line: String) -> Bool {
        guard !wantsMore else { return false }
        var parser = Parser((line + "\n").bytes, shellState)
        var last: Script?
        while let script = try? parser.nextCommand() { last = script }
        guard let item = last?.items.last, !item.isBackground,
            let command = (item.list.rest.last?.pipeline ?? item.list.first).commands.last,
            case .simple(_, let words) = command.kind, let name = words.first?.plainText
        else { return false }
        return ["less", "more", "man"].contains(name) && command.redirections.isEmpty
    }
}
