import API
import Cluster
import Encoding
import FoundationEssentials
import Machine
import Phrases
import Simulation
import UserFiles

/// Runs a *test*. A test is a condition that is checked on a copy of the cluster, so it can type commands and let time
/// pass without affecting the learner.
extension LearnerSession {
    /// A test's time limit. It is much higher than necessary, so that the outcome does not depend on machine speed.
    private static let testSeconds = 120
    fileprivate static let testTerminal = "test"
    /// How long a test waits for a state. The kubelet's longest back-off is five minutes.
    private static let testTimeout = Duration.seconds(330)
    /// The pause in seconds before each attempt of a test's command. A mounted ConfigMap takes up
    /// to 90 seconds to update.
    private static let pausesOfTries = [0, 10, 30, 60]

    /// The time allowed for a claim to be bound and for a database to start accepting connections.
    private static let startTime = Duration.seconds(10)

    /// Runs `test` in a forked copy of the process. Returns nil if this process cannot be copied.
    package func runInFork(test: StateCondition) -> ConditionOutcome? {
        guard ThisComputer.current.canCopyProcess, !cluster.keepsDisks else { return nil }
        let result = ThisComputer.current.startCopy(seconds: Self.testSeconds) { _ in
            disconnect()
            guard case .differs(let reason) = runHere(test: test) else { return [] }
            return (try? Array(JSONEncoder().encode(reason))) ?? [0]
        }?.finish()
        if result == [] { return .holds }
        let reason = try? JSONDecoder().decode(Phrase.self, from: Data(result ?? []))
        return .differs(
            reason ?? Phrase("The test has needed too much time or memory.", "测试耗用了过多的时间或内存。"))
    }

    /// Disconnects a forked copy from the learner's screen, files and programs.
    private func disconnect() {
        for terminal in openTerminals { terminal.onShown(nil) }
        onTerminal = nil
        onHiddenScript = nil
        takeInterrupt = nil
        dispatcher = nil
        editor.use(nil)
        downloads.use(nil)
        programs.useRecording()
    }

    /// Runs `test` on this session's own cluster, which it may change.
    package func runHere(test: StateCondition) -> ConditionOutcome {
        var state = test
        state.preparation = nil
        let console = SessionConsole(self)
        guard case .gives(let demonstration) = test.test else {
            if test.preparation?.isEmpty == false { prepare(test, on: console) }
            return console.wait(until: state, within: Self.testTimeout, poll: .seconds(10))
        }
        prepare(test, on: console)
        var difference: Phrase?
        for pause in Self.pausesOfTries {
            self.pause(for: .seconds(pause))
            let result = console.type(forTest: demonstration.input)
            let checker = checker
            let shown = try? simulation.run {
                await checker.filledWithPlainValues(demonstration.shown)
            }
            let differences =
                ([result]
                + inOtherContainers(demonstration.input, after: result).map(console.type(forTest:)))
                .map {
                    demonstration.difference(from: $0, shown: shown ?? demonstration.shown)
                }
            difference = differences.contains(nil) ? nil : differences.last ?? nil
            // If a command that should fail has created an object, a retry would fail only because that object exists.
            let hasCreated = demonstration.fails && !result.record.writes.isEmpty
            if difference == nil || result.wasInterrupted || hasCreated { break }
        }
        return difference.map { .differs($0) } ?? .holds
    }

    /// If `result` says that the container in `input` does not exist, returns one variant of
    /// `input` for each container of the pod. Learners may choose their own container names.
    private func inOtherContainers(_ input: [String], after result: ConsoleResult) -> [[String]] {
        guard
            let error = result.output.last?.firstMatch(
                of: /container (\S+) (?:is not valid for|not found in) pod ([\w.-]+)/),
            let resource = ResourceCatalog.shared.resource(called: "pods"),
            let spec = cluster.cachedObjects(resource).first(where: {
                $0["metadata"]["name"].string == String(error.2)
            })?["spec"]
        else { return [] }
        return (spec.list("initContainers") + spec.list("containers")).map { container in
            input.map {
                $0.replacing(/(-c|--container)[ =]([\w-]+)/) {
                    $0.2 == error.1 ? "-c " + container.text("name") : String($0.0)
                }
            }
        }
    }

    /// Runs the preparation of `test` on this session's own cluster, then types `input` twice and returns both results.
    package func results(of input: [String], preparedFor test: StateCondition) -> [ConsoleResult] {
        let console = SessionConsole(self)
        prepare(test, on: console)
        return [10, 60].map { pause in
            self.pause(for: .seconds(pause))
            return console.type(forTest: input)
        }
    }

    /// Opens a shell as the administrator, regardless of the learner's changes to `~/.kube/config`,
    /// and types the test's `first:` commands.
    private func prepare(_ test: StateCondition, on console: SessionConsole) {
        func settle() {
            pause(for: Self.startTime)
            letPodsSettle()
            pause(for: Self.startTime)
        }
        let variables = try? cluster.layOutAdministrator(in: master.files)
        _ = console.type(forTest: ["export KUBECONFIG=\(variables?["KUBECONFIG"] ?? "")"])
        settle()
        for command in test.preparation ?? []
        where !console.type(forTest: command).record.writes.isEmpty {
            settle()
        }
    }
}

extension SessionConsole {
    /// Types `input` at the test's terminal. If the first line opens a shell, returns the result of
    /// the line before `exit`.
    fileprivate func type(forTest input: [String]) -> ConsoleResult {
        let terminal = LearnerSession.testTerminal
        let start = prompt(of: terminal)
        var results: [ConsoleResult] = []
        for line in input {
            // If the shell has not opened, `exit` would end the terminal's own shell.
            if !results.isEmpty, prompt(of: terminal) == start { break }
            var result = run(ConsoleCommand(terminal: terminal, input: [line]))
            if !results.isEmpty, result.prompt != start {
                result.exitCode = result.record.failedRuns.isEmpty ? 0 : 1
            }
            if line != "exit" || results.isEmpty { results.append(result) }
        }
        return results.last ?? ConsoleResult()
    }
}
