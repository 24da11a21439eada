import Editors
import Foundation
import HostTerminal
import Interaction
import Platform
import Session
import Simulation

/// Manages the real terminal's keyboard while readline is not reading from it.
final class Keyboard {
    private enum Mode {
        /// The settings with which the program was started.
        case usual
        /// The terminal echoes only Enter. Readline echoes the other keys when it reads them.
        ///
        /// Keys echoed during a command would mix with its output, and an arrow key would make the output overwrite
        /// earlier rows. A copy of that screen would differ from its replay, and the learner would lose points.
        case showingOnlyEnter
        case showingNothing
        /// Each key arrives at once, and no key causes a signal.
        case raw
    }

    private var usual = termios()
    private var mode = Mode.usual
    /// The bytes read so far of an incomplete key sequence.
    private var partialKey: [UInt8] = []
    /// How many bytes of complete lines were unread at the last check.
    private var typedAhead: Int32 = 0

    init() { tcgetattr(STDIN_FILENO, &usual) }

    /// Whether the terminal itself usually shows the keys that are typed.
    var hasEcho: Bool { usual.c_lflag & tcflag_t(ECHO) != 0 }

    var isClosed: Bool { isatty(STDIN_FILENO) != 1 }

    /// Gives the terminal the settings with which the program was started.
    func restore() {
        mode = .usual
        tcsetattr(STDIN_FILENO, TCSANOW, &usual)
    }

    /// Gives the terminal the settings for the input that the session expects.
    func prepare(for expectation: InteractiveSession.Expectation) {
        let wanted: Mode =
            switch expectation {
            case .ownEditor, .ended: .usual
            case .keys: .raw
            case .commandRunning(skipsWait: true): .showingNothing
            case .commandRunning, .line: .showingOnlyEnter
            }
        guard exchange(&mode, with: wanted) != wanted else { return }
        var settings = usual
        if wanted == .raw {
            cfmakeraw(&settings)
            settings.c_oflag = usual.c_oflag
        } else if wanted != .usual, hasEcho {
            settings.c_lflag &= ~tcflag_t(ECHO | ECHOCTL | ECHONL)
            if wanted == .showingOnlyEnter { settings.c_lflag |= tcflag_t(ECHONL) }
        }
        tcsetattr(STDIN_FILENO, TCSANOW, &settings)
    }

    /// Waits at most `limit` for keys. Returns nil if the terminal is closed.
    func readKeys(within limit: Duration) -> [Key]? {
        var polled = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
        let isQuiet = poll(&polled, 1, Int32(limit.nanoseconds / 1_000_000)) <= 0
        if !isQuiet {
            var buffer = [UInt8](repeating: 0, count: 4096)
            let count = read(STDIN_FILENO, &buffer, buffer.count)
            guard count > 0 || count < 0 && errno == EINTR else { return nil }
            partialKey += buffer.prefix(max(0, count))
        }
        return Array(AnyIterator { Key.take(from: &self.partialKey, isWhole: isQuiet) })
    }

    /// Returns the events for keys pressed since the last call. Typed lines stay in the terminal for the next prompt.
    /// However, if `takingEnter` is true, a single empty line is consumed and returned.
    func eventsDuringCommand(takingEnter: Bool) -> [InteractiveSession.Event] {
        var events: [InteractiveSession.Event] = []
        if KeyboardSignals.takeInterrupt() { events.append(.input(.interrupt)) }
        if KeyboardSignals.takeSuspension() { events.append(.input(.suspend)) }
        let unread = TerminalDevice(STDIN_FILENO).unreadBytes
        var byte: UInt8 = 0
        if takingEnter, unread == 1, read(STDIN_FILENO, &byte, 1) == 1 {
            events.append(.input(.line("")))
        } else if unread > typedAhead || takingEnter && unread > 1 {
            events.append(.typedAhead(isEmptyLine: unread == 1))
        }
        typedAhead = unread
        return events
    }
}
