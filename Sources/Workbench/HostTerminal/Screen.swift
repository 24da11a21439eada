import Editors
import Foundation
import Labs
import Session
import Simulation

/// The learner's own screen.
package enum Screen {
    /// What programs have shown since `hold`, for the pager.
    private static let held = Locked<[UInt8]?>(nil)

    /// Whether the cursor is on a temporary line from `showForNow`.
    private static let isPassing = Locked(false)

    /// How often programs have shown something, and whether that has ended with a newline.
    private static let output = Locked((count: 0, hasEndedLine: true))

    package static var outputCount: Int { output.withLock { $0.count } }
    package static var hasEndedLine: Bool { output.withLock { $0.hasEndedLine } }
    package static var hasPassingLine: Bool { isPassing.withLock { $0 } }

    package static func show(_ bytes: [UInt8]) {
        erase()
        PrivateLine.showToAll(bytes)
    }

    /// Shows a temporary line, which the next output replaces.
    package static func showForNow(_ line: String) {
        show("\r\(line)\u{1b}[K")
        isPassing.withLock { $0 = true }
    }

    /// Takes away the line of `showForNow`, if it is there.
    package static func erase() {
        if isPassing.withLock({ exchange(&$0, with: false) }) { show("\r\u{1b}[K") }
    }

    package static func show(_ text: String) { if !text.isEmpty { show(Array(text.utf8)) } }

    /// Shows a sentence of Kubarium's own.
    package static func say(_ sentence: String, _ appearance: Appearance = Appearance()) {
        let lines = OwnLines.wrapped(OwnLines.marked([sentence]), to: ScreenSize.current.columns)
        show(appearance.paint(lines))
    }

    /// Shows a program's output, unless it is held back for the pager.
    package static func showOutput(_ bytes: [UInt8]) {
        let isHeld = held.withLock { held in
            guard let count = held?.count else { return false }
            if count < Defaults.pagedBytes { held? += bytes }
            return true
        }
        if isHeld { return }
        output.withLock { $0 = ($0.count + 1, bytes.last == UInt8(ascii: "\n")) }
        StandingLine.makeRoom(for: bytes)
        show(bytes)
    }

    /// Holds back what programs show from now on.
    package static func hold() { held.withLock { $0 = $0 ?? [] } }

    /// Stops holding back output, and returns what was held; nil if `hold` was not called.
    package static func takeHeld() -> [UInt8]? {
        held.withLock { held in
            defer { held = nil }
            return held
        }
    }
}
