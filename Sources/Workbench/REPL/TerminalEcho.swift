import Foundation

/// Whether the terminal itself shows the keys that no prompt reads yet.
///
/// Keys that are shown while a command runs get mixed into its output, and an arrow key makes the output overwrite
/// earlier rows. A copy of that screen would differ from its replay, and lose points.
enum TerminalEcho {
    /// Runs `body` with the echo on or off. Enter always begins a new row.
    static func switched<Result>(on isOn: Bool, during body: () -> Result) -> Result {
        var original = termios()
        guard tcgetattr(STDIN_FILENO, &original) == 0 else { return body() }
        var settings = original
        settings.c_lflag &= ~tcflag_t(ECHO | ECHONL)
        settings.c_lflag |= tcflag_t(isOn ? ECHO : ECHONL)
        tcsetattr(STDIN_FILENO, TCSANOW, &settings)
        defer { tcsetattr(STDIN_FILENO, TCSANOW, &original) }
        return body()
    }
}
