import Foundation
import Platform

/// Restores the terminal after a program has used it in raw mode.
///
/// A forked child does the drawing. The parent only waits, and restores the terminal whether the
/// child exits, crashes or is killed by a signal.
enum TerminalGuard {
    /// Runs `body` in a forked child. Returns its exit code, or 128 + N if signal N killed it.
    ///
    /// - Precondition: The process has a single thread.
    static func run(_ body: () -> Int32) -> Int32 {
        var settings = termios()
        guard tcgetattr(STDIN_FILENO, &settings) == 0 else { return body() }
        fflush(nil)
        let process = OwnProcess.makeCopy()
        if process == 0 {
            let code = body()
            fflush(nil)
            _exit(code)
        }
        guard process > 0 else { return body() }
        let code = wait(for: process)
        tcsetattr(STDIN_FILENO, TCSAFLUSH, &settings)
        // After a crash, leave the alternate screen and show the cursor again.
        if code >= 128, isatty(STDOUT_FILENO) == 1 {
            FileHandle.standardOutput.write(Data("\u{1b}[?1049l\u{1b}[?25h\u{1b}[0m\n".utf8))
        }
        return code
    }

    /// Waits for `process`. Forwards termination signals to it, so that this process survives to restore the terminal.
    private static func wait(for process: pid_t) -> Int32 {
        let signals = [SIGTERM, SIGHUP, SIGINT, SIGQUIT]
        OwnProcess.block(signals: signals)
        var status: Int32 = 0
        while true {
            let ended = waitpid(process, &status, WNOHANG)
            if ended == process || (ended < 0 && errno != EINTR) { break }
            guard let number = OwnProcess.takeSignal(of: signals, withinMillis: 20) else {
                continue
            }
            // The terminal already sends SIGINT and SIGQUIT to the whole process group.
            if number == SIGTERM || number == SIGHUP { kill(process, number) }
        }
        let signal = status & 0x7f
        return signal == 0 ? (status >> 8) & 0xff : 128 + signal
    }
}

/// A keyboard in raw mode, which delivers each key immediately and does not echo it.
struct RawKeyboard {
    private let original: termios

    /// Nil if standard input is not a terminal.
    init?() {
        var settings = termios()
        guard tcgetattr(STDIN_FILENO, &settings) == 0 else { return nil }
        original = settings
    }

    func begin() {
        var settings = original
        settings.c_lflag &= ~tcflag_t(ICANON | ECHO | ISIG)
        settings.c_iflag &= ~tcflag_t(ICRNL | IXON)
        tcsetattr(STDIN_FILENO, TCSANOW, &settings)
    }

    /// Restores the keyboard's original settings.
    func end() {
        var settings = original
        tcsetattr(STDIN_FILENO, TCSANOW, &settings)
    }

    /// Returns the bytes typed within `milliseconds`, or nil if the input has ended.
    func read(within milliseconds: Int) -> [UInt8]? {
        var polled = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
        guard poll(&polled, 1, Int32(max(0, milliseconds))) > 0 else { return [] }
        var buffer = [UInt8](repeating: 0, count: 64)
        let count = Foundation.read(STDIN_FILENO, &buffer, buffer.count)
        return count > 0 ? Array(buffer[..<count]) : nil
    }
}

/// How large the screen is.
struct WindowSize: Equatable {
    var width = 80
    var height = 24

    /// The maximum width of a table: the window's width, or unlimited if the output is a pipe or a file.
    static var tableWidth: Int { isatty(STDOUT_FILENO) == 1 ? current.width : .max }

    /// The size that the terminal reports, or 80 by 24 if the size is unknown.
    static var current: WindowSize {
        guard let size = TerminalDevice(STDOUT_FILENO).size else { return WindowSize() }
        return WindowSize(width: size.columns, height: size.rows)
    }
}
