import Cluster
import Machine
import Simulation

/// Runs the scripts of a scenario. No terminal, history or recording has them, and nothing that they
/// write reaches the workspace folder.
extension LearnerSession {
    private static let (profile, bashrc) = ("/etc/profile", Workspace.path(of: ".bashrc"))

    /// Runs a checker to its end, or stops it after `Defaults.scenarioScriptLimit`.
    func run(checker: HostScript) -> HostScript.Outcome {
        hiding {
            let run = ScriptRun(checker, on: master)
            wait { run.status != nil }
            return run.stop()
        }
    }

    /// Lays out a page's assets, and runs its two scripts side by side.
    ///
    /// Differs: the learner gets the prompt when a scenario's scripts have ended. After five minutes the
    /// foreground script is stopped, and the background script goes on alone.
    func open(_ page: PageScripts) -> PageScripts.Outcome {
        hiding {
            var outcome = PageScripts.Outcome()
            outcome.failures = page.assets.compactMap(layOut)
            let startFile = home.contents(of: ".bashrc")
            let background = page.background.map { ScriptRun($0, on: master) }
            let foreground = page.foreground.map {
                ScriptRun($0, on: master, after: [Self.profile, Self.bashrc])
            }
            let runs = [background, foreground].compactMap(\.self)
            // A foreground script usually waits for a file that a failed background script never makes.
            wait { runs.allSatisfy { $0.status != nil } || background?.status ?? 0 != 0 }
            wait(for: Defaults.foregroundGrace) { runs.allSatisfy { $0.status != nil } }
            if let background {
                outcome.failures += background.outcome.failures
                try? master.files.put(
                    "/var/log/killercoda/background.log",
                    background.outcome.output.map { $0 + "\n" }.joined())
            }
            if home.contents(of: ".bashrc") != startFile {
                let reading = ScriptRun(
                    HostScript(file: ".bashrc", text: ". " + Self.bashrc), on: master,
                    after: [Self.profile])
                wait(for: Defaults.foregroundGrace) { reading.status != nil }
                _ = reading.stop()
                existingTerminal("")?.inherit(from: reading)
            }
            guard let foreground else { return outcome }
            let end = foreground.stop()
            outcome.output = end.output
            if background?.status ?? 0 == 0 { outcome.failures += end.failures }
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

    private func hiding<Result>(_ body: () -> Result) -> Result {
        onHiddenScript?()
        return home.keepingFromWorkspace(body)
    }

    private func wait(
        for limit: Duration = Defaults.scenarioScriptLimit,
        until isDone: @escaping @Sendable () -> Bool
    ) {
        let end = simulation.now.advanced(by: limit)
        try? simulation.run(limit: limit + .seconds(1)) { [simulation] in
            await simulation.reconciles.whileOpen {
                while !isDone(), simulation.now < end, !Task.isCancelled {
                    try? await simulation.sleep(for: Defaults.scriptPoll)
                }
            }
        }
    }
}
