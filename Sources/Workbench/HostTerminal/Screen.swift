package import Editors
import Foundation
import Labs
import Platform
import Session

/// Standard output, as the learner's screen.
package enum Screen {
    /// Whether the terminal can move its cursor. Editors and the pager need that ability.
    package static var canDraw: Bool {
        isatty(STDOUT_FILENO) == 1
            && !["", "dumb"].contains(ProcessInfo.processInfo.environment["TERM"] ?? "")
    }

    package static func show(_ bytes: [UInt8]) {
        // Readline writes through C's buffer, and its output must come first.
        fflush(nil)
        // A closed terminal must not crash the process while it still saves work.
        try? FileHandle.standardOutput.write(contentsOf: Data(bytes))
    }

    package static func show(_ text: String) { show(Array(text.utf8)) }

    /// Shows a message from Kubarium itself.
    package static func say(_ sentence: String) {
        show(OwnLines.wrapped(OwnLines.marked([sentence]), to: ScreenSize.current.columns))
    }
}

extension ScreenSize {
    /// The size of standard output, or 80 by 24 if it is unknown.
    package static var current: ScreenSize {
        guard let size = TerminalDevice(STDOUT_FILENO).size else { return ScreenSize() }
        return ScreenSize(columns: size.columns, rows: size.rows)
    }
}
