import API
import Cluster
import Encoding
import Labs
import Session
import Simulation
import Transcript

/// A command that the teacher ran to demonstrate a step, with alternative setups for replaying it as a test.
struct DraftDemonstration {
    var demonstration: Demonstration
    /// Alternative lists of commands to run before the test. The second list also repeats earlier demonstrations.
    let preparations: [[[String]]]
    /// Whether the command tests something even if no word of its output is compared.
    let testsWithoutOutput: Bool
}

/// Creates tests from the commands that follow a step's changes.
extension GoalDrafter {
    /// Matches the lines that kubectl and curl add to the output of a program in a pod.
    private static var noise: Regex<Substring> {
        /^(?:pod ".*" deleted|pod \S+ terminated|If you don't see|All commands and output|Defaulted container|Found \d+ pods|Warning:|warning:|command terminated|\s*% Total|\s*Dload|.*--:--)/
    }
    /// Matches the values that differ between clusters and runs: addresses, times, ages and identifiers.
    private static var varying: Regex<Substring> {
        /\b(?:\d+(?:\.\d+){3}(?::\d+)?|\d{4}[-\/]\d\d[-\/]\d\d\S*|\d\d:\d\d:\d\d\S*|(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)\b.*\d{4}|[0-9a-f]{8}-[0-9a-f-]{27})/
    }
    /// Matches a database's reply to a command that stores data. Such a reply demonstrates no result.
    private static var acknowledgement: Regex<Substring> {
        /^(?:INSERT \d|UPDATE \d|DELETE \d|CREATE [A-Z]|OK$)/
    }
    /// An output with more lines than this is not compared as a whole.
    private static let mostLines = 2

    /// The commands from earlier steps that either belong to a demonstration or write no object.
    var earlierNonWrites: [RecordedCommand] {
        earlier.flatMap { step in
            step.commands.prefix(step.workCount).filter(\.writes.isEmpty)
                + step.commands.dropFirst(step.workCount)
        }
    }

    /// The commands in earlier demonstrations that changed something. A learner might never type these commands.
    private var earlierActions: [RecordedCommand] {
        earlier.filter { $0.workCount > 0 }.flatMap { $0.commands.dropFirst($0.workCount) }.filter(
            \.hasChanged)
    }

    var demonstrations: [DraftDemonstration] {
        commands.indices.dropFirst(workCount).filter { place in
            let command = commands[place]
            return showsBehaviour(at: place) && !command.files.contains(where: taskNames(file:))
                && command.output.last?.contains(Self.acknowledgement) != true
        }.map { place in
            let command = commands[place]
            // If the step changes no object, the test repeats only waits and pod deletions.
            let own = commands[workCount..<place].filter {
                $0.onlyWaits
                    || (workCount == 0 ? $0.writes.contains(where: \.isReplacement) : $0.hasChanged)
            }
            let asides = earlierNonWrites + commands[..<(workCount == 0 ? place : workCount)]
            let preparations = [own, earlierActions + own].map { actions in
                let all = setUp(for: actions + [command], among: asides) + actions
                let removals = (all + [command]).flatMap(\.writes).filter { $0.old == nil }
                    .map { [$0.subject.removal] }
                return (removals + all.filter { !$0.changesShell }.map(\.fromMaster)).distinct
            }
            var demonstration = Demonstration(input: command.fromMaster)
            demonstration.fails = command.hasFailed
            demonstration.shown = shown(by: command, after: own)
            let testsWithoutOutput =
                command.hasFailed || !command.exchanges.isEmpty || command.isOfOtherUser
            return DraftDemonstration(
                demonstration: demonstration, preparations: preparations.distinct,
                testsWithoutOutput: testsWithoutOutput)
        }
    }

    /// Goals for the `spec` fields that the teacher has printed with JSONPath. They do not depend on earlier steps.
    var shownFields: [DraftGoal] {
        commands.dropFirst(workCount).compactMap { command in
            let subject = histories.map { $0[0].subject }.first { subject in
                command.requests.contains {
                    $0.name == subject.name
                        && ResourceCatalog.shared.resource(called: $0.resource)?.kind
                            == subject.kind
                }
            }
            let path = command.typed[0].firstMatch(of: /jsonpath=['"]?(\{\.spec\.[^}]*\})['"]?$/)?.1
            guard let subject, let path else { return nil }
            let test = StateCondition.Test.has(path: String(path), value: command.output.joined())
            return DraftGoal(rule: .state(subject.state(test)), name: "")
        }
    }

    /// The commands of the demonstration that only list or describe objects.
    var unansweredLooks: [String] {
        commands.indices.dropFirst(workCount).filter { place in
            let command = commands[place]
            return !showsBehaviour(at: place) && !command.hasFailed && !command.hasChanged
                && !command.onlyWaits
                && !command.requests.isEmpty
        }.map { commands[$0].typed[0] }
    }

    /// Returns the `candidates` that must run before `commands`. These are shell and kubectl settings,
    /// background jobs, and commands that create a file or helper pod mentioned in `commands`.
    func setUp(for commands: [RecordedCommand], among candidates: [RecordedCommand])
        -> [RecordedCommand]
    {
        let text = Wording(commands.flatMap(\.fromMaster))
        return candidates.filter { candidate in
            let created = candidate.writes.filter { $0.old == nil && helpers.contains($0.subject) }
            let names =
                (candidate.hasChanged ? created.map(\.subject.name) : [])
                + candidate.files.compactMap { $0.parts(between: "/").last }
            return candidate.isSetting || text.hasAny(of: names)
        }
    }

    /// Whether the output of the command at `place` shows how the cluster behaves. This is false
    /// for a table of objects, for a typing error, and for a failed command that succeeds later.
    func showsBehaviour(at place: Int) -> Bool {
        let command = commands[place]
        let later = commands[(place + 1)...]
        guard command.record.hasUsedNetwork, !command.onlyWaits, !command.changesShell,
            !command.isSetting,
            !later.contains(where: {
                $0.solution == command.solution && !$0.hasFailed && command.hasFailed
            })
        else { return false }
        let isReview = command.requests.contains { $0.resource.hasSuffix("reviews") }
        if command.hasFailed {
            return isReview || refusal(at: place) != nil || !command.exchanges.isEmpty
        }
        if isReview || command.isOfOtherUser || command.needsPods || command.requests.isEmpty {
            return true
        }
        let isFiltered =
            command.typed[0].contains(/\||jsonpath|go-template/) && command.output.count == 1
        return isFiltered && command.requests.allSatisfy { $0.method == "GET" }
            || !command.exchanges.isEmpty
    }

    // MARK: - The words that count

    /// Returns the texts that the output of `command` must have on a learner's cluster.
    ///
    /// A short output is required in full. In a long output, only words that also occur in a task or in `preparation`
    /// are required. These words are taken only from the lines with the highest percentage of such words.
    private func shown(by command: RecordedCommand, after preparation: [RecordedCommand])
        -> [String]
    {
        if command.hasFailed {
            return command.output.compactMap {
                $0.firstMatch(of: /^no\b|[Ff]orbidden|Unauthorized/)
            }
            .prefix(1).map { String($0.output) }
        }
        let lines = command.output.filter { !$0.contains(Self.noise) }
            .map { masked($0.trimmed, command) }.filter { !Demonstration.words(of: $0).isEmpty }
        let references = lines.flatMap { $0.matches(of: /\$\{[^}]*\}/).map { String($0.output) } }
        if !references.isEmpty { return references.distinct }
        if command.isOfOtherUser, command.requests.allSatisfy({ $0.method == "GET" }) { return [] }
        guard lines.count > Self.mostLines else { return lines }
        let own = Wording(preparation.flatMap(\.typed))
        let rated = lines.map { line in
            let words = Demonstration.words(of: line).map(String.init)
            let known = words.filter {
                !Wording.fillers.contains($0) && (tasks.has($0) || own.has($0))
            }
            return (text: known.joined(separator: " "), share: known.count * 100 / words.count)
        }
        let best = rated.map(\.share).max() ?? 0
        return best == 0
            ? [] : Array(rated.filter { $0.share == best }.map(\.text).distinct.prefix(5))
    }

    /// Replaces the values in `line` that vary between clusters with `*`. A value from the teacher's
    /// ConfigMap or Secret becomes a field reference, so that the learner may use another value.
    private func masked(_ line: String, _ command: RecordedCommand) -> String {
        var line = line.replacing("${", with: "{").replacing(Self.varying, with: "*")
        for name in command.addresses.chosenNames where !tasks.has(name) {
            line = line.replacing(name, with: "*")
        }
        for subject in written where ["ConfigMap", "Secret"].contains(subject.kind) {
            for (key, stored) in cluster.cachedObject(subject)["data"].object ?? Object() {
                let bytes = subject.kind == "Secret" ? Base64.decode(stored.string ?? "") : nil
                let value =
                    (bytes.map { String(decoding: $0, as: UTF8.self) } ?? stored.string ?? "")
                    .trimmed
                guard value.count > 2, line.hasPart(value) else { continue }
                if tasks.has(subject.name), tasks.has(key) {
                    let reference = FieldReference(
                        kind: subject.kind.lowercased(), name: subject.name,
                        namespace: subject.namespace,
                        path: ".data." + key.replacing(".", with: "\\."))
                    return "${\(reference.source)}"
                }
                let stated = tasks.has(value) ? [value] : tasks.sharedWords(with: value)
                line = line.replacing(
                    value, with: stated.isEmpty ? "*" : stated.joined(separator: " "))
            }
        }
        return line
    }
}
