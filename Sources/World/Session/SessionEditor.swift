package import Userland
import Simulation

/// The editor behind `vi`. The edited text comes from a replay, from prepared text, or from the learner's editor.
///
/// In each case the result is recorded in the session's log.
package final class SessionEditor: Sendable {
    /// Returns the file's new contents, or nil without a screen. It may suspend only in `Simulation.standStill`.
    package typealias Edit = @Sendable (EditRequest) async -> [UInt8]?

    private let body: Confined<Edit?>
    private let expected: Confined<[SessionInput]>
    private let onSave: Confined<(() -> Void)?>
    private let log: SessionLog
    private let opened: Confined<[Opened]>

    /// A file that an editor was started on.
    package struct Opened: Sendable {
        package let path: String
        package let isOnMaster: Bool
        package let contents: [UInt8]
        /// Whether the screen shows the file as it was saved.
        package let isShown: Bool
    }

    /// The opened files, one for each `editor` entry in the session's log.
    package var openedFiles: [Opened] { opened.value }

    init(_ simulation: Simulation, log: SessionLog) {
        body = Confined(simulation, nil)
        expected = Confined(simulation, [])
        onSave = Confined(simulation, nil)
        opened = Confined(simulation, [])
        self.log = log
    }

    /// Sets the function that opens the learner's editor, and a handler that is called after each save.
    package func use(_ edit: Edit?, onSave: (() -> Void)? = nil) {
        body.value = edit
        self.onSave.value = onSave
    }

    /// Sets the recorded results that the next editors of a replay will return.
    func expect(_ inputs: [SessionInput]) {
        expected.value = inputs.filter {
            switch $0 {
            case .editor, .editorFile: true
            default: false
            }
        }
    }

    /// Edits a file and returns the result; nil if no editor is available.
    func edit(_ request: EditRequest, at terminal: SessionTerminal, isShown: Bool) async
        -> EditResult?
    {
        let start = log.entries.count
        let prepared = terminal.takeEditorText()
        opened.value.append(
            Opened(
                path: request.path, isOnMaster: request.isOnMaster,
                contents: request.contents ?? [], isShown: isShown))
        var inputs: [SessionInput]
        if let end = expected.value.firstIndex(where: {
            if case .editor = $0 { true } else { false }
        }) {
            inputs = Array(expected.value[...end])
            expected.value.removeFirst(end + 1)
        } else if let lines = prepared {
            inputs = [
                .editor(Array((lines.joined(separator: "\n") + (lines.isEmpty ? "" : "\n")).utf8))
            ]
        } else {
            var live = request
            live.save = { [self] path, contents in
                note(contents, at: path, of: request, from: start, terminal)
            }
            let new = await body.value?(live)
            inputs = log.entries[start...].dropLast().map(\.input) + [.editor(new)]
        }
        log.replace(from: start, with: inputs, terminal: terminal.name)
        guard case .editor(let contents?) = inputs.popLast() else { return nil }
        return EditResult(
            contents: contents,
            otherFiles: inputs.compactMap {
                if case .editorFile(let path, let contents) = $0 { (path, contents) } else { nil }
            })
    }

    /// Logs the saved text as if the editor had just exited. That text then survives if the learner closes the window.
    private func note(
        _ contents: [UInt8], at path: String, of request: EditRequest, from start: Int,
        _ terminal: SessionTerminal
    ) {
        var inputs = log.entries[start...].map(\.input)
        let own = inputs.popLast() ?? .editor(request.contents ?? [])
        inputs.removeAll { if case .editorFile(path, _) = $0 { true } else { false } }
        // An empty `editor` entry cannot distinguish a new empty file from a missing file.
        if path != request.path || contents.isEmpty {
            inputs.append(.editorFile(path: path, contents: contents))
        }
        inputs.append(path == request.path ? .editor(contents) : own)
        log.replace(from: start, with: inputs, terminal: terminal.name)
        onSave.value?()
    }
}
