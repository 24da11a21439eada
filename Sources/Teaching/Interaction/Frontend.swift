package import API
package import Editors
package import LabPrompt
package import Session
package import Userland

/// The program that drives an `InteractiveSession`: a terminal with GNU readline, or the connection to a page.
///
/// The frontend passes events to the session, and shows what the session returns. The session calls
/// the frontend only during work that cannot be divided, such as a replay, `skip` or a hunt.
package protocol Frontend: AnyObject {
    /// Shows output that cannot wait until the present event has been handled.
    func show(_ outputs: [InteractiveSession.Output])
    /// Returns whether Ctrl-C was pressed in `terminal`. That Ctrl-C must then not arrive as an event.
    func takeInterrupt(at terminal: String) -> Bool
    /// Continues in an earlier copy of the process. Returns only if no suitable copy exists.
    func returnToSnapshot(for rewind: Rewind)
}

extension InteractiveSession {
    /// Something that has happened in the frontend.
    package enum Event {
        /// A line that the frontend has already shown, Ctrl-C, Ctrl-D or Ctrl-Z.
        case input(SessionInput)
        /// Keys for an editor or the pager.
        case keys([Key])
        /// The learner has pressed Enter while a command runs. The frontend keeps the line until the next prompt.
        case typedAhead(isEmptyLine: Bool)
        case resize(ScreenSize)
        /// A message from the page.
        case page(Value)
        /// The learner's own editor has ended.
        case edited(OwnEditorResult)
        /// This copy of the process has been resumed to complete an `undo` or a `reset`.
        case resumed(Rewind, StateKeptAcrossUndo)
        /// The keyboard's input stream has closed, so the session ends.
        case closed
        /// Real time has passed. The first tick starts the session.
        case tick
    }

    /// Something for the frontend to show. A session that runs only in a web page (a seat) uses only the case `page`.
    package enum Output: Equatable {
        /// Output of programs, and the drawing of an editor.
        case bytes([UInt8])
        /// Complete lines from Kubarium itself.
        case message(String)
        /// A message for the page: a terminal's output, the lesson, the scene and so on.
        case page(Value)
    }

    /// The input that a terminal expects next.
    package enum Expectation {
        /// A line that is typed after `prompt`. The frontend does not show a secret line.
        case line(prompt: String, isSecret: Bool)
        /// Single keys, for an editor or the pager.
        case keys
        /// A command is running. If `skipsWait` is true, an empty line skips the command's wait.
        case commandRunning(skipsWait: Bool)
        /// The frontend runs the learner's own editor, and then sends `Event.edited`.
        case ownEditor(EditRequest)
        /// The session has ended with this exit code.
        case ended(Int32)
    }

    /// How the learner's own editor has ended.
    package enum OwnEditorResult {
        case saved([UInt8])
        /// Kubarium's editor must open instead. `missing` names an editor that is not installed.
        case useBuiltIn(missing: String? = nil)
    }
}
