import Encoding
package import Labs
import Phrases
import Session
import Simulation
import Transcript

/// Explains to the learner why a command has failed.
struct CommandAdvice {
    private let ended: EndedCommand
    /// The command with its output. Nil if no command was typed.
    private let commandRun: CommandRun?
    private let texts: Texts

    /// The maximum number of reasons to show. A learner would not read more.
    private static let mostReasons = 3
    /// The maximum number of characters in a quoted line. A longer line would wrap, and misplace the `^` below it.
    private static let longestQuotation = 68

    /// - Parameter scorecard: The open lab's scorecard, in its state before the command was
    ///   checked.
    /// - Parameter files: Returns the content of a learner's file, given its name as typed.
    init(
        after ended: EndedCommand, in scorecard: Scorecard?, _ texts: Texts,
        files: @escaping (String) -> String?
    ) {
        self.ended = ended
        self.texts = texts
        commandRun = ended.command.map {
            CommandRun(
                typed: $0, output: ended.result.output,
                record: ended.result.record, labFiles: scorecard?.lab.textFiles ?? [:], file: files)
        }
    }

    /// The advice when no lab is open. Only a few mistakes are explained then.
    var withoutLab: [TutorEvent] {
        Self.events(
            of: [commandRun.flatMap { ErrorReader($0).alwaysExplained }].compactMap(\.self), texts)
    }

    /// Explains why the command has failed. Returns no events for a successful command. If the line
    /// is not a command but looks like an answer to `quiz`, the advice suggests `answer`.
    func explainingErrors(in scorecard: Scorecard, quiz: Quiz) -> [TutorEvent] {
        // Do not blame the learner for an unreachable API server if the step's set-up script may
        // have stopped the server.
        var reasons = (commandRun.map { ErrorReader($0).reasons } ?? []).filter {
            $0 != .unreachable
                || scorecard.step?.setUp == nil && scorecard.step?.checker == nil
                    && scorecard.lab.prelude == nil && !scorecard.lab.isOnRealCluster
        }
        if let line = bareAnswer(to: quiz) { reasons.append(.bareAnswer(line)) }
        reasons = forgottenNamespace(in: scorecard).map { [$0] } ?? withSlip(reasons)
        return Self.events(of: reasons, texts) + .of(TutorEvent.advice, quotation(for: reasons))
    }

    /// The typed line, if it is not a command and looks like an answer to the open question of `quiz`.
    func bareAnswer(to quiz: Quiz) -> String? {
        guard let commandRun, let line = commandRun.typed.input.first?.trimmed,
            quiz.mayBeAnswer(line)
        else { return nil }
        if case .unknownCommand = ErrorReader(commandRun).reasons.first { return line }
        return ended.result.exitCode == 2 && ended.result.record.runs.isEmpty ? line : nil
    }

    /// Recognizes a forgotten `-n` in a command such as `kubectl create role`. This applies only if
    /// the step's solution always runs that command in the same non-default namespace.
    private func forgottenNamespace(in scorecard: Scorecard) -> Reason? {
        guard let commandRun, let step = scorecard.step, scorecard.lab.drill == nil,
            !scorecard.lab.isOnRealCluster, commandRun.namespace == nil
        else { return nil }
        let statuses = ended.result.record.ownEffects.compactMap { effect -> Int? in
            guard case .request(let request) = effect.action, request.verb == "create",
                request.namespace == "default", !request.resource.contains("/")
            else { return nil }
            return request.status
        }
        guard let status = statuses.last, case let action = commandRun.kubectlOperands.prefix(2),
            action.count == 2
        else { return nil }
        let namespaces = Set(
            Solution(scorecard.lab).commands(of: step).map { CommandRun(typed: $0, output: []) }
                .filter { $0.kubectlOperands.prefix(2) == action }.map { $0.namespace ?? "default" }
        )
        guard namespaces.count == 1, let namespace = namespaces.first, namespace != "default"
        else { return nil }
        return .forgottenNamespace(namespace, hasCreated: status == 201)
    }

    /// Finds the first reason that refers to a manifest line, and quotes that line with a mark below the mistake.
    ///
    /// ```
    /// 3 |   price: 11
    ///   |          ^
    /// ```
    private func quotation(for reasons: [Reason]) -> [String] {
        guard let place = reasons.prefix(Self.mostReasons).lazy.compactMap(\.place).first,
            place.line > 0, let text = commandRun?.file(place.file),
            let whole = TextFile.lines(text).dropFirst(place.line - 1).first,
            whole.count <= Self.longestQuotation
        else { return [] }
        let line = String(whole).replacing("\t", with: "→").withoutControlCharacters
        let start =
            place.text.isEmpty
            ? line.firstIndex { $0 != " " } : line.ranges(of: place.text).last?.lowerBound
        let column = TextWidth.columns(String(line[..<(start ?? line.startIndex)]))
        let number = String(place.line)
        return [
            "\(number) | \(line)",
            String(repeating: " ", count: number.count) + " | "
                + String(repeating: " ", count: column) + "^",
        ]
    }

    /// Combines `reasons` with the common mistake that `SlipFinder` found for the command, such as
    /// a wrong namespace. `reasons` were derived from the error message alone.
    private func withSlip(_ reasons: [Reason]) -> [Reason] {
        guard let slip = ended.slip else { return reasons }
        if case .wrongPlace = slip {
            // Check for the errors that depend on the machine or container in which the command was
            // typed.
            let isOfPlace = reasons.contains {
                switch $0 {
                case .nameOutsidePod, .noSuchFile(_, near: []): true
                default: false
                }
            }
            return isOfPlace ? reasons + [.slip(slip)] : reasons
        }
        return [.slip(slip)]
            + reasons.filter {
                switch $0 {
                case .noSuchObject, .alreadyExists, .stillTerminating, .noSuchFile: false
                default: true
                }
            }
    }

    /// Explains how the learner's copies of the lab's manifests differ from the originals. A file
    /// is compared only if the open step's solution applies the file without editing it.
    static func onManifests(in scorecard: Scorecard, _ texts: Texts, files: (String) -> String?)
        -> [TutorEvent]
    {
        guard let step = scorecard.step else { return [] }
        let lab = scorecard.lab
        func uses(_ step: Lab.Step) -> [CommandRun] {
            Solution(lab).commands(of: step).map { CommandRun(typed: $0, output: []) }
        }
        let sent = uses(step).flatMap(\.manifests)
        let soFar = lab.steps[...scorecard.stepIndex].flatMap(uses)
        let unedited = lab.textFiles.filter { name, _ in
            sent.contains(name)
                && soFar.allSatisfy { use in
                    use.runWords.count { $0.hasSuffix(name) }
                        == use.manifests.count { $0 == name }
                }
        }
        let reasons = unedited.sorted { $0.key < $1.key }.flatMap { name, original in
            files(name).map { ManifestComparison($0, original, file: name).reasons } ?? []
        }
        return events(of: reasons, texts)
    }

    /// Returns one line of advice for each distinct reason, up to `mostReasons` lines.
    static func events(of reasons: [Reason], _ texts: Texts) -> [TutorEvent] {
        var seen: Set<Reason> = []
        let distinct = reasons.filter { seen.insert($0).inserted }.prefix(mostReasons)
        return .of(TutorEvent.advice, distinct.map(texts.sentence))
    }
}

extension Lab {
    /// The lab's files that can be read as text, by name.
    package var textFiles: [String: String] {
        files.compactMapValues { String(validating: $0, as: UTF8.self) }
    }
}
