import Encoding

/// `etcdctl completion SHELL`: a script by which the shell completes commands and flags.
///
/// The script contains all of `commandTree`, and never calls etcdctl:
///
/// ```
/// source <(etcdctl completion bash)
/// etcdctl end⇥ st⇥      →  etcdctl endpoint status
/// ```
/// Upstream: etcd etcdctl/ctlv3/command/completion_command.go.
///
/// `etcdctl completion` prints our own scripts and does not support PowerShell.
@Sendable
func printCompletion(_ session: Session) async throws(Exit) {
    guard session.arguments.count == 1 else {
        throw Exit(.error, "accepts 1 arg(s), received \(session.arguments.count)")
    }
    switch session.arguments[0] {
    case "bash": try await session.print(Array(bashScript.utf8))
    case "zsh":
        // zsh can use the bash script.
        try await session.print(
            Array("autoload -U +X bashcompinit && bashcompinit\n\(bashScript)".utf8))
    case "fish": try await session.print(Array(fishScript.utf8))
    case "powershell":
        throw Exit(.error, "etcdctl completion powershell is not supported by Kubarium")
    case let other:
        throw Exit(.error, "invalid argument \(GoText.quoted(other)) for \"etcdctl completion\"")
    }
}

/// The words that may follow each command path. For example, `hashkv health status` may follow `endpoint`.
private var choices: [(words: String, next: [String])] {
    let paths = commandTree.map(\.path).sorted()
    func flags(_ own: [Flag]) -> [String] { (own + globalFlags).map { "--" + $0.name }.sorted() }
    let groups = groupSummaries.keys.sorted().map { group in
        (
            words: group,
            next: paths.filter { $0.hasPrefix(group + " ") }.map {
                String($0.dropFirst(group.count + 1))
            }
        )
    }
    let first = Set(paths.map { String($0.prefix { $0 != " " }) }).sorted()
    let commands = commandTree.filter { $0.verb != nil }.sorted { $0.path < $1.path }
    return [("", first + flags([]))] + groups
        + commands.map { ($0.path, flags($0.flags)) }
}

private var bashScript: String {
    let cases = choices.map { words, next in
        let pattern = words.isEmpty ? "\"\"" : "\"\(words)\"|\"\(words) \"*"
        return "        \(pattern)) next=\"\(next.joined(separator: " "))\" ;;\n"
    }
    // Put the longest command paths first, so that `endpoint status` matches before `endpoint`.
    let sorted = cases.reversed().joined()
    return """
        # Completes etcdctl's commands and flags.
        _etcdctl() {
            local words=() word next="" current="${COMP_WORDS[COMP_CWORD]}"
            for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
                [[ $word == -* ]] || words+=("$word")
            done
            case "${words[*]}" in
        \(sorted)    esac
            COMPREPLY=($(compgen -W "$next" -- "$current"))
        }
        complete -o default -F _etcdctl etcdctl

        """
}

private var fishScript: String {
    commandTree.sorted { $0.path < $1.path }.map { command in
        let words = command.path.split(separator: " ").map(String.init)
        let condition =
            words.count == 1
            ? "__fish_use_subcommand"
            : "__fish_seen_subcommand_from \(words[0])"
        let name = words.last ?? ""
        let summary = command.summary.replacing("'", with: "")
        let flags = command.flags.map { flag in
            "complete -c etcdctl -n '__fish_seen_subcommand_from \(name)' -l \(flag.name)\n"
        }
        return "complete -c etcdctl -f -n '\(condition)' -a \(name) -d '\(summary)'\n"
            + flags.joined()
    }.joined()
        + groupSummaries.sorted { $0.key < $1.key }.map { name, summary in
            "complete -c etcdctl -f -n '__fish_use_subcommand' -a \(name) -d '\(summary)'\n"
        }.joined()
}
