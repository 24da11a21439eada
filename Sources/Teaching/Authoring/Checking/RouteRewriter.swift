import Labs
import Simulation

/// Respells a test script's commands for the master host, without changing their effect. For
/// example, `kubectl get pods` may become `k get pods | cat`.
struct RouteRewriter {
    private var random: SeededGenerator

    init(seed: UInt64, route: String) { random = SeededGenerator(seed: seed, stream: route) }

    /// Returns a random window width, in columns.
    mutating func width() -> Int { .random(in: 60...160, using: &random) }

    /// Returns true with a probability of 1 in `count`.
    mutating func once(in count: Int) -> Bool { Int.random(in: 0..<count, using: &random) == 0 }

    /// Returns a few commands that have no effect on the lab.
    mutating func detour() -> [String] {
        let detours = [
            ["ls"], ["kubctl get po"], ["env | grep PATH="], ["export PATH=$PATH:~/bin"], ["task"],
            ["touch /tmp/detour", "k version --client | sort", "undo"], ["check"],
        ]
        return detours.randomElement(using: &random) ?? []
    }

    /// Whether `line` is a simple kubectl command to which `; another command` can safely be
    /// appended.
    static func isClosed(_ line: String) -> Bool {
        line.hasPrefix("kubectl ") && !line.contains(/[&#\\]|<<| -it | -w| edit | proxy/)
            && line.count { $0 == "'" }.isMultiple(of: 2)
    }

    /// Returns an equivalent spelling of `line`, or `line` itself if none is known.
    mutating func rewritten(_ line: String) -> String {
        if line.hasPrefix("sh ") { return once(in: 2) ? "ba" + line : line }
        if line.hasPrefix("kubectl exec "), line.hasSuffix(" -- sh"), once(in: 2) {
            return line + " -c 'command -v bash >/dev/null && exec bash; exec sh'"
        }
        guard Self.isClosed(line) else { return line }
        var line = line
        let isLook = ["get", "describe", "logs"].contains { line.hasPrefix("kubectl \($0) ") }
        let namesPlace = [" -n", " --namespace", " -A", " --all-n", " -f", " --raw"].contains {
            line.contains($0)
        }
        if isLook, !namesPlace, once(in: 2) {
            line = "kubectl -n default" + line.dropFirst("kubectl".count)
        }
        if once(in: 2) { line = "k" + line.dropFirst("kubectl".count) }
        switch Int.random(in: 0..<4, using: &random) {
        // Print a space before the exit code, in case the command's output does not end with a
        // newline.
        case 0: return line + "; echo \" $?\""
        case 1: return line + " | cat"
        case 2 where isLook: return "OUT=$(\(line)); echo \"$OUT\""
        default: return line
        }
    }
}
