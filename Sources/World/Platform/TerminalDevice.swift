import Foundation

/// A terminal behind an open file descriptor, which the caller closes.
package struct TerminalDevice {
    /// The open file descriptor.
    package let descriptor: Int32

    /// Linux's TIOCSPTLCK and TIOCGPTN, which Swift does not import.
    private static let unlockRequest: UInt = 0x4004_5431
    private static let numberRequest: UInt = 0x8004_5430

    /// The terminal that is open as `descriptor`, such as `STDOUT_FILENO`.
    package init(_ descriptor: Int32) { self.descriptor = descriptor }

    /// Opens a new pseudo-terminal: its controlling end, which never blocks, and the path of the end
    /// for a program. Nil if the system has none left.
    package static func openPseudoTerminal() -> (descriptor: Int32, path: String)? {
        let descriptor = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK)
        var number: Int32 = 0
        guard ioctl(descriptor, unlockRequest, &number) == 0,
            ioctl(descriptor, numberRequest, &number) == 0
        else {
            close(descriptor)
            return nil
        }
        return (descriptor, "/dev/pts/\(number)")
    }

    /// Nil if the descriptor is not a terminal, or if nobody has set its size.
    package var size: (columns: Int, rows: Int)? {
        var window = winsize()
        guard ioctl(descriptor, UInt(TIOCGWINSZ), &window) == 0, window.ws_col > 0,
            window.ws_row > 0
        else { return nil }
        return (Int(window.ws_col), Int(window.ws_row))
    }

    /// Sets the size; the program in the foreground gets SIGWINCH.
    package func resize(_ size: (columns: Int, rows: Int)) {
        var window = winsize(
            ws_row: UInt16(size.rows), ws_col: UInt16(size.columns), ws_xpixel: 0, ws_ypixel: 0)
        _ = ioctl(descriptor, UInt(TIOCSWINSZ), &window)
    }

    /// How many typed bytes a read would return now.
    package var unreadBytes: Int32 {
        var count: Int32 = 0
        return ioctl(descriptor, UInt(FIONREAD), &count) == 0 ? count : 0
    }
}
