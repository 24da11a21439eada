import Simulation

/// The editor behind `vi`: text from a replay, text prepared in advance, or the learner's editor.
///
/// In each case the result is recorded in the session's log.
package final class SessionEditor: Sendable {
    /// Takes the editor's name, a file's path and contents and gives the new contents; nil if there
    /// is no screen.
    package typealias Edit =
        @Sendable (_ program: String, _ path: String, _ contents: [UInt8]) -> [UInt8]?
    private let body: Confined<Edit?>
    private let expected: Confined<[[UInt8]?]>
    private let log: SessionLog
    private let opened: Confined<[Opened]>

    /// A file that an editor was started on.
    package struct Opened: Sendable {
        package let contents: [UInt8]
        /// Whether the screen shows the file as it was saved.
        package let isShown: Bool
    }

    /// One for each `editor` entry of the session's log.
    package var openedFiles: [Opened] { opened.value }

    init(_ simulation: Simulation, log: SessionLog) {
        body = Confined(simulation, nil)
        expected = Confined(simulation, [])
        opened = Confined(simulation, [])
        self.log = log
    }

    /// Sets what opens the learner's editor.
    package func use(_ edit: Edit?) { body.value = edit }

    /// Puts down what the next editors left when the session was recorded.
    func expect(_ texts: [[UInt8]?]) { expected.value = texts }

    /// The new contents of the file at `path`, which holds `contents`; nil if nothing can edit it.
    func edit(
        with program: String, _ path: String, _ contents: [UInt8], at terminal: SessionTerminal,
        isShown: Bool
    ) -> [UInt8]? {
        let new: [UInt8]?
        let prepared = terminal.takeEditorText()
        if !expected.value.isEmpty {
            new = expected.value.removeFirst()
        } else if let lines = prepared {
            new = Array((lines.joined(separator: "\n") + (lines.isEmpty ? "" : "\n")).utf8)
        } else {
            new = body.value?(program, path, contents)
        }
        opened.value.append(Opened(contents: contents, isShown: isShown))
        log.append(.editor(new), terminal: terminal.name)
        return new
    }
}
