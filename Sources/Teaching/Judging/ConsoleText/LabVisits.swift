import Encoding
import Labs
import Transcript

/// Splits a console text at each command that may switch to another cluster, such as `lab 3` or `exit`.
///
/// ```
/// $ kubectl run hello --image=nginx       the first visit
/// $ lab 3
/// $ kubectl create -f dow.yaml            the second
/// $ exit
/// logout
/// me@laptop:~$ kubarium run 3
/// $ kubectl exec downward -- env          the third, which may continue the second
/// ```
struct LabVisits {
    /// A run of lines that the learner typed on the same cluster. The first line has a prompt.
    private struct Visit {
        var lines: Range<Int>
        /// The `N` of the command `lab N` that began the visit; nil if it began in another way.
        let labNumber: Int?
        var commands: [String] = []
    }

    /// The maximum number of candidates that `attempts(at:)` returns. The judge needs one replay for each.
    private static let mostAttempts = 4
    /// Only this many visits at the end of a text are considered.
    private static let mostVisits = 100

    private var visits: [Visit] = []

    init(_ lines: [String]) {
        var open: Visit?
        var labNumber: Int?
        for index in lines.indices {
            guard let (prompt, typed) = Prompt.split(lines[index]), open != nil || prompt.isHost
            else {
                if let start = open?.lines.lowerBound { open?.lines = start..<index + 1 }
                continue
            }
            let words = typed.split(separator: " ")
            let word = prompt.isHost ? PromptWord(beginning: typed) : nil
            let opensLab = word == .lab && words.count > 1
            if opensLab || [.next, .drill, .exam].contains(word)
                || Self.leavesKubarium(at: index, in: lines)
            {
                if let visit = open.take() { visits.append(visit) }
                labNumber = opensLab ? Int(words[1]) : nil
                continue
            }
            var visit = open ?? Visit(lines: index..<index, labNumber: labNumber)
            visit.lines = visit.lines.lowerBound..<index + 1
            if !words.isEmpty { visit.commands.append(typed.trimmed) }
            open = visit
        }
        if let open { visits.append(open) }
    }

    /// Returns the parts of the text that may be an attempt at `lab`. Each candidate consists of
    /// the line ranges of one or more consecutive visits.
    ///
    /// The candidate that contains the most of the lab's commands comes first. In a tie, the
    /// shorter candidate comes first.
    func attempts(at lab: Lab) -> [[Range<Int>]] {
        let known = Set(lab.knownCommands)
        let typed = visits.filter { !$0.commands.isEmpty }.suffix(Self.mostVisits)
        let fitting = typed.filter { lab.course != nil || $0.labNumber ?? lab.number == lab.number }
        let visits = fitting.isEmpty ? Array(typed) : fitting
        var attempts: [(lines: [Range<Int>], known: Int, commands: Int)] = []
        for first in visits.indices.reversed() {
            for last in first..<visits.count {
                let commands = visits[first...last].flatMap(\.commands)
                let lines = visits[first...last].map(\.lines)
                attempts.append((lines, known.intersection(commands).count, commands.count))
            }
        }
        return attempts.sorted { ($1.known, $0.commands) < ($0.known, $1.commands) }
            .prefix(Self.mostAttempts).map(\.lines)
    }

    /// Whether the learner quit Kubarium at line `index`, with `exit` or Ctrl-D in the first
    /// terminal.
    private static func leavesKubarium(at index: Int, in lines: [String]) -> Bool {
        guard let (prompt, typed) = Prompt.split(lines[index]), prompt.isHost,
            prompt.terminal.isEmpty
        else { return false }
        let below = lines.dropFirst(index + 1).prefix(2).map(\.trimmed)
        // Return false if the learner has left an `ssh` session, as "Connection to ... closed"
        // shows. The prompt does not reveal this, because other control-plane nodes show the same
        // prompt as the master.
        if below.contains(where: { $0.hasPrefix("Connection to ") }) { return false }
        return typed.trimmed == "logout"
            || ["exit", "quit", ""].contains(typed.trimmed) && below.first == "logout"
    }
}
