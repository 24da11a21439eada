import API
import Cluster
import Machine
import Simulation

/// Runs the scripts of a scenario. They do not appear in any terminal, history or recording, and
/// nothing that they write reaches the workspace folder.
extension LearnerSession {
    private static let profile = "/etc/profile"
    private static let bashrc = Workspace.path(of: ".bashrc")

    /// Runs a checker to its end, or stops it after `Defaults.scenarioScriptLimit`.
    func run(checker: HostScript) -> HostScript.Outcome {
        hiding {
            let mark = simulation.gaps.mark
            let run = ScriptRun(checker, on: master)
            run.stop(because: wait(for: [run]) ? .unfinished : .interrupted)
            var outcome = run.outcome
            outcome.newGaps = simulation.gaps.entries(since: mark).withoutRepeats
            // Leave out the gaps that the learner's own commands on a host have caused.
            let hosts = cluster.machines.map(\.plan.name)
            outcome.gaps = simulation.gaps.entries().withoutRepeats.filter {
                $0.place != nil || !hosts.contains($0.host)
            }
            return outcome
        }
    }

    /// Writes a page's assets, and runs its two scripts concurrently.
    ///
    /// Differs: the learner gets the prompt when a scenario's scripts have ended. After five minutes the
    /// foreground script is stopped, and the background script goes on alone. Ctrl-C does the same at once.
    func open(_ page: PageScripts) -> PageScripts.Outcome {
        let mark = simulation.gaps.mark
        var outcome = runScripts(of: page)
        outcome.gaps = simulation.gaps.entries(since: mark).withoutRepeats
        return outcome
    }

    /// Runs the cluster while a scheduled pod is starting or terminating, as a person would wait
    /// before the next command.
    package func letPodsSettle() {
        func isUnderWay(_ pod: Value) -> Bool {
            pod["metadata"]["deletionTimestamp"] != nil
                || pod["spec"]["nodeName"] != nil && !Pod(pod).isReady
                    && ["Pending", "Running"].contains(pod["status"]["phase"].string)
        }
        let resource = ResourceCatalog.shared.resource(called: "pods")
        for _ in 0..<Defaults.settlingSeconds {
            advance(until: { false }, limit: .seconds(1))
            let pods = resource.map { cluster.cachedObjects($0) }
            if pods?.contains(where: isUnderWay) != true { return }
        }
    }

    private func runScripts(of page: PageScripts) -> PageScripts.Outcome {
        hiding {
            var outcome = PageScripts.Outcome()
            outcome.failures =
                page.missingAssets.map {
                    HostScript.Failure(
                        file: "index.json", line: 0, kind: .missingAsset, message: $0)
                } + page.assets.compactMap(layOut)
            let startFile = home.contents(of: ".bashrc")
            let background = page.background.map { ScriptRun($0, on: master, isSetUp: true) }
            let foreground = page.foreground.map {
                ScriptRun($0, on: master, after: [Self.profile, Self.bashrc], isSetUp: true)
            }
            let runs = [foreground, background].compactMap(\.self)
            // Stop waiting if the background script fails, because the foreground script usually waits for that script.
            let hasFailed: @Sendable () -> Bool = {
                background.map { !$0.isRunning && $0.status != 0 } ?? false
            }
            let hasWaited =
                wait(for: runs, unless: hasFailed)
                && wait(for: runs, within: Defaults.foregroundGrace)
            if let background {
                outcome.failures +=
                    background.outcome.failures + (hasWaited ? background.standing : [])
                try? master.files.put(
                    "/var/log/killercoda/background.log",
                    background.outcome.output.map { $0 + "\n" }.joined())
            }
            if home.contents(of: ".bashrc") != startFile {
                let reading = ScriptRun(
                    HostScript(file: ".bashrc", text: ". " + Self.bashrc), on: master,
                    after: [Self.profile])
                _ = wait(for: [reading], within: Defaults.foregroundGrace)
                reading.stop(because: .unfinished)
                existingTerminal("")?.inherit(from: reading)
            }
            guard let foreground else { return outcome }
            foreground.stop(because: hasWaited ? .unfinished : .interrupted)
            outcome.output = foreground.outcome.output.suffix(Defaults.foregroundLines)
            if !hasFailed() { outcome.failures += foreground.outcome.failures }
            existingTerminal("")?.inherit(from: foreground)
            return outcome
        }
    }

    private func layOut(_ asset: PageScripts.Asset) -> HostScript.Failure? {
        func failure(_ text: String) -> HostScript.Failure {
            HostScript.Failure(
                file: "index.json", line: 0, kind: .ended(status: 1),
                message: "\(asset.path): \(text)")
        }
        guard asset.host < cluster.nodes.count else {
            return failure("the cluster has no such host")
        }
        let files = cluster.nodes[asset.host].files
        do throws(FileError) {
            try files.makeDirectory(Path.parent(asset.path), withParents: true)
            try files.write(asset.path, asset.contents, mode: asset.isExecutable ? 0o755 : 0o644)
            return nil
        } catch { return failure(error.text) }
    }

    /// Runs `body`, which waits for a script, for at most `limit`. Returns false if Ctrl-C has ended the wait.
    func runUntilInterrupt(limit: Duration, _ body: @escaping @Sendable () async -> Void) -> Bool {
        var isInterrupted = false
        func isGivenUp() -> Bool {
            isInterrupted = takeScriptInterrupt()
            return isInterrupted
        }
        try? simulation.run(limit: limit, unless: isGivenUp, body)
        return !isInterrupted
    }

    /// Whether Ctrl-C interrupts the running script, live or in a replay. An interrupt is added to the log.
    ///
    /// A recorded Ctrl-C for a later command has a later timestamp, so this method cannot consume it by mistake.
    func takeScriptInterrupt() -> Bool {
        guard mayInterruptScripts else { return false }
        if let next = nextInput, next.input == .interrupt, next.instant <= simulation.now {
            dropNextInput()
        } else if takeInterrupt?() != true {
            return false
        }
        log.append(.interrupt, terminal: "")
        return true
    }

    private func hiding<Result>(_ body: () -> Result) -> Result {
        onHiddenScript?()
        return home.keepingFromWorkspace(body)
    }

    /// Runs the cluster until `runs` have ended. Each time that `Defaults.scriptWorkLimit` of processor time has been
    /// used, this method stops the first script that is still running.
    ///
    /// Returns false if Ctrl-C has ended the wait.
    private func wait(
        for runs: [ScriptRun], within limit: Duration = Defaults.scenarioScriptLimit,
        unless isInVain: @escaping @Sendable () -> Bool = { false }
    ) -> Bool {
        let end = simulation.now.advanced(by: limit)
        return runUntilInterrupt(limit: limit + .seconds(1)) { [simulation] in
            await simulation.reconciles.whileOpen {
                var work = simulation.workTime
                while let first = runs.first(where: \.isRunning), !isInVain(), simulation.now < end,
                    !Task.isCancelled
                {
                    if simulation.workTime - work > Defaults.scriptWorkLimit {
                        first.stop(because: .busy)
                        work = simulation.workTime
                    }
                    try? await simulation.sleep(for: Defaults.scriptPoll)
                }
            }
        }
    }
}
