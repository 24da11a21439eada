import Session
import Simulation

/// Keeps what jobs print out of the line that is being typed.
///
/// Readline counts columns from the start of its prompt. After a job's output, it would wrap a long line too early, and
/// overwrite its beginning. So the line leaves the screen before that output, and is drawn again below it.
package enum StandingLine {
    private enum State {
        case unguarded, standing
        case removed(isAtLeftEdge: Bool)
    }

    private static let state = Locked(State.unguarded)

    /// Runs `body` while readline waits for a key. With `isGuarded`, output first removes the typed line. Calls can be
    /// nested.
    package static func run(isGuarded: Bool, _ body: () -> Void) {
        let wasGuarded = become(isGuarded ? .standing : .unguarded)
        body()
        become(wasGuarded ? .standing : .unguarded)
    }

    /// Call it before `output` is shown.
    static func makeRoom(for output: [UInt8]) {
        guard let last = output.last else { return }
        state.withLock { state in
            if case .unguarded = state { return }
            if case .standing = state { PrivateLine.clear() }
            state = .removed(isAtLeftEdge: last == UInt8(ascii: "\n"))
        }
    }

    /// Draws the line again if it was removed. Returns whether it was guarded.
    @discardableResult
    private static func become(_ new: State) -> Bool {
        switch state.withLock({ exchange(&$0, with: new) }) {
        case .unguarded: return false
        case .standing: return true
        case .removed(let isAtLeftEdge):
            Screen.show(isAtLeftEdge ? "" : "\n")
            PrivateLine.showAgain()
            return true
        }
    }
}
