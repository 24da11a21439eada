package import Cluster
import Digests
import Encoding
package import Evidence
package import Labs
package import SavedWork
package import Session
import Simulation
package import Tutor

/// The text file that `submit N FILE.txt` writes. The file has the terminal output from a replay of
/// the proof, followed by the proof itself.
///
/// ```
/// ## Kubarium console text
/// [root@server4-master ~]$ kubectl create configmap tea
/// configmap/tea created
/// ## step tea done (1 of 1)
/// ## The proof of this work: 5f70bf18
/// ```
/// The last line ends with a checksum of the lines above it, so that `submit` can avoid overwriting
/// the learner's edits.
///
/// The text is for a human reader. The points come from the proof, and `verify` only reports a line that was changed.
package enum ConsoleTextFile {
    /// The file's first line, which is the same in every language.
    package static let head = RecordingText.consoleTextHead
    fileprivate static let proofHead = Texts.mark + "The proof of this work:"

    /// Whether `submit` writes a `ConsoleTextFile`, rather than just the proof, to a file with this name.
    package static func isWanted(forFile name: String) -> Bool {
        name.lowercased().hasSuffix(".txt")
    }

    /// Returns the terminal output in `text`, which is the part above the proof.
    package static func screen(in text: String) -> String {
        let lines = TextFile.lines(text)
        let end = lines.lastIndex { $0.hasPrefix(proofHead) } ?? lines.count
        return lines[..<end].joined(separator: "\n")
    }

    /// Returns the proof at the end of `text`, or nil if `text` was not written by
    /// `submit N FILE.txt`.
    package static func proof(in text: String) -> String? {
        guard text.utf8.starts(with: head.utf8) else { return nil }
        let lines = TextFile.lines(text)
        guard let place = lines.lastIndex(where: { $0.hasPrefix(proofHead) }) else { return nil }
        let proof = lines[(place + 1)...].map { $0 + "\n" }.joined()
        return RecordingText.isRecording(proof) ? proof : nil
    }

    /// Whether the lines above the proof in `text` have changed since `submit` wrote them. False if
    /// `text` has no checksum.
    package static func isEdited(_ text: String) -> Bool {
        let line = TextFile.lines(text).last { $0.hasPrefix(proofHead) }
        let stored = line.map { String($0.dropFirst(proofHead.count)).trimmed } ?? ""
        return !stored.isEmpty && stored != checksum(of: screen(in: text))
    }

    /// Returns a checksum that ignores spaces and line ends, which an editor may change automatically.
    fileprivate static func checksum(of screen: String) -> String {
        String(Digest.sha256.hex(screen.utf8.filter { $0 > 32 }).prefix(8))
    }

    /// Replays `proof`, and captures the terminal output. Returns nil if the proof cannot be replayed.
    package static func screen(of proof: String, in lab: Lab, _ workbench: LabWorkbench)
        -> ReplayedScreen?
    {
        try? replay(workbench.recording(proof), in: lab, workbench).screen
    }

    /// Replays `recording`. Returns the session at its end, and the terminal output.
    ///
    /// - Parameter fresh: An unused session of the lab, which saves starting a cluster.
    /// - Throws: If the cluster cannot be created.
    package static func replay(
        _ recording: SessionRecording, in lab: Lab, _ workbench: LabWorkbench,
        fresh: LabWorkbench.FreshSession? = nil
    ) throws(ClusterError) -> (core: TutorCore, screen: ReplayedScreen) {
        var plan = recording
        let entries = plan.entries
        plan.entries = []
        var screen: [UInt8] = []
        var stepEnds: [Int] = []
        let host = UnattendedHost(onShown: { shown in
            switch shown {
            // Drop the control bytes 0 to 6, because `kubarium grade` treats a file with those
            // bytes as binary.
            case .output(let bytes): screen += bytes.filter { $0 >= 7 }
            case .echo(let text, _), .own(let text):
                if screen.last ?? 10 != 10 { screen.append(10) }
                screen += text.utf8
            }
        })
        let labSession = try LabSession(
            workbench, recording: plan, host: host, fresh: fresh, known: lab)
        let core = labSession.core
        let output = labSession.output
        core.replay(entries) { entry, events in
            var events = events
            if case .lab = entry.input { events += core.progress.introduction(core.texts) }
            if case .word(let line) = entry.input {
                let prompt = core.session.existingTerminal(entry.terminal)?.prompt ?? ""
                output.showTyped(prompt + line + "\n", at: entry.terminal)
            }
            output.show(own: output.text(of: events))
            while stepEnds.count < core.progress.stepIndex {
                stepEnds.append(screen.count { $0 == 10 })
            }
        }
        if screen.last != 10 { screen.append(10) }
        return (
            core, ReplayedScreen(text: String(decoding: screen, as: UTF8.self), stepEnds: stepEnds)
        )
    }
}

extension HandIn {
    /// Returns the text that `submit` writes to `file`: a `ConsoleTextFile` for a `.txt` name, and otherwise the proof.
    package func contents(ofFile file: String, learner: String?, _ workbench: LabWorkbench)
        -> String
    {
        let proof = learner.map { RecordingText.naming($0, in: text) } ?? text
        guard ConsoleTextFile.isWanted(forFile: file),
            let shown = screen
                ?? SimulationScope.run({ ConsoleTextFile.screen(of: text, in: lab, workbench) })
        else { return proof }
        let above = ConsoleTextFile.head + "\n" + shown.text
        let mark = ConsoleTextFile.proofHead + " " + ConsoleTextFile.checksum(of: above)
        let whole = above + mark + "\n" + proof
        return whole.utf8.count <= Session.Defaults.proofBytes ? whole : proof
    }
}
