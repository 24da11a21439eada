import Foundation

/// A saved copy of standard input's terminal settings. Has no effect if standard input is not a terminal.
package struct TerminalSettings: Sendable {
    private let saved: termios?

    package init() {
        var settings = termios()
        saved = tcgetattr(STDIN_FILENO, &settings) == 0 ? settings : nil
    }

    package func restore() {
        guard var saved else { return }
        tcsetattr(STDIN_FILENO, TCSANOW, &saved)
    }

    /// Turns off the echo of all keys except Enter.
    package func silence() {
        guard var settings = saved else { return }
        settings.c_lflag = settings.c_lflag & ~tcflag_t(ECHO) | tcflag_t(ECHONL)
        tcsetattr(STDIN_FILENO, TCSANOW, &settings)
    }
}
