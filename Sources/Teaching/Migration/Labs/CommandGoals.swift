import Encoding
import Labs
import Session
import Transcript
import Tutor

/// Derives goals from the transcript of a lab in format 1, the oldest lab format. In that format,
/// the learner had to run each command of the transcript, in any spelling, and see its output.
///
/// ```
/// $ kubectl get pod web                     goal: seen NAME READY STATUS AGE
/// NAME   READY   STATUS    AGE              from: did run program=kubectl command=get*
/// web    1/1     Running   ${:age}          goal: seen web 1/1 Running
///                                           from: did run program=kubectl command=get*
/// ```
/// If all words of a command's output vary, the goal is only to run the command, as in
/// `goal: did run program=kubectl command=get*`. A command without output gives no goal.
enum CommandGoals {
    /// Programs without output, which only change the shell or the cluster's machines.
    private static let silentPrograms: Set<String> = [
        "cd", "export", "unset", "set", "sleep", "true", ":", "source", ".", "alias", "umask",
        "partition", "heal", "crash", "restart", "exit",
    ]
    /// Groups of programs, or of kubectl subcommands, that can replace each other.
    private static let equivalents = [
        ["env", "printenv"], ["curl", "wget"], ["create", "apply", "run"], ["replace", "edit"],
    ]

    /// Returns the goals for one step's `section` of the transcript. `routes` has the step's
    /// alternative solutions. An output line becomes a goal only if every alternative also shows
    /// that line.
    static func goals(of section: Transcript.Section, routes: [Transcript.Section], _ texts: Texts)
        -> [Goal]
    {
        let isJSON = section.words.contains(.json)
        func fixedTexts(of command: Transcript.Command) -> [String] {
            isJSON ? fixedMembers(of: command) : fixedLines(of: command)
        }
        let textsOfRoutes = routes.map { $0.commands.flatMap(fixedTexts) }
        var demanded: Set<String> = []
        return section.commands.flatMap { command -> [Goal] in
            let input = command.input.joined(separator: "\n")
            guard !command.isEditor, !command.isOwn, !command.output.isEmpty,
                case let runs = runs(in: input), let run = runs.last
            else { return [] }
            let shown = fixedTexts(of: command).filter { text in
                textsOfRoutes.allSatisfy { $0.contains(text) }
            }
            var facts = shown.map { text in
                var fact = Fact(text)
                fact.sources = runs
                return fact
            }
            if facts.isEmpty { facts = [Fact(.did(run))] }
            facts.removeAll { !demanded.insert($0.text).inserted }
            // A command may give several goals. List only the last one, so that the learner's
            // checklist has one item for each command.
            return facts.map { fact in
                var goal = Goal(.fact(fact))
                goal.isListed = fact == facts.last
                goal.advice = goal.isListed ? texts.next(input) : nil
                return goal
            }
        }
    }

    /// Returns patterns for the programs that produce the output of the command line `input`. The
    /// result is empty unless exactly one command in the line has output.
    private static func runs(in input: String) -> [EffectPattern] {
        let pipelines = CommandWords(input).commands.filter {
            $0.count > 1 || $0.first?.first.map(silentPrograms.contains) == false
        }
        guard pipelines.count == 1, let words = pipelines[0].first else { return [] }
        // For `kubectl exec POD -- COMMAND`, also accept `COMMAND` alone, because the learner may
        // type it in the container's shell.
        let inner = words.contains("exec") ? Array(words.drop { $0 != "--" }.dropFirst()) : []
        return [words, inner].compactMap(run)
    }

    private static func run(of words: [String]) -> EffectPattern? {
        func alternatives(_ word: String) -> [String] {
            equivalents.first { $0.contains(word) } ?? [word]
        }
        func isName(_ word: String) -> Bool { word.wholeMatch(of: /\w[\w-]*/) != nil }
        guard let first = words.first else { return nil }
        // If the first word is a script's path or a variable, accept any program.
        let program = first == "k" ? "kubectl" : isName(first) ? first : "*"
        var text = "run program=" + alternatives(program).joined(separator: "|")
        if program == "kubectl", let verb = words.dropFirst().first, isName(verb) {
            text += " command=" + alternatives(verb).map { $0 + "*" }.joined(separator: "|")
        }
        return try? EffectPattern(parsing: text)
    }

    /// Returns each member of the command's JSON output that has a constant string, number or
    /// Boolean value. Each member is a separate text, so that the JSON may have any layout.
    private static func fixedMembers(of command: Transcript.Command) -> [String] {
        let member = /("\w[^"\\]*"):\s*("[^"\\$]*"|[\w.-]+)/
        return command.output.flatMap { $0.matches(of: member) }.map { "\($0.1): \($0.2)" }
    }

    /// Returns the command's output lines without placeholders such as `${:age}`, and without words
    /// that contain a backslash.
    private static func fixedLines(of command: Transcript.Command) -> [String] {
        command.output.map { line in
            line.replacing(/\w*\$\{[\w-]*:\w+\}\w*/, with: " ").split(
                whereSeparator: \.isWhitespace
            )
            .filter { !$0.contains("\\") }.joined(separator: " ")
        }
        .filter { $0.contains { $0.isLetter || $0.isNumber } }
    }
}
