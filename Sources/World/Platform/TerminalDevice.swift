import Foundation

/// A terminal behind an open file descriptor, which the caller closes.
package struct TerminalDevice {
    /// The open file descriptor.
    package let descriptor: Int32

    /// The terminal that is open as `descriptor`, such as `STDOUT_FILENO`.
    package init(_ descriptor: Int32) { self.descriptor = descriptor }

    /// The terminal's size. Nil if the descriptor is not a terminal, or if the size has not been set.
    package var size: (columns: Int, rows: Int)? {
        var window = winsize()
        guard ioctl(descriptor, UInt(TIOCGWINSZ), &window) == 0, window.ws_col > 0,
            window.ws_row > 0
        else { return nil }
        return (Int(window.ws_col), Int(window.ws_row))
    }

    /// How many typed bytes a read would return now.
    package var unreadBytes: Int32 {
        var count: Int32 = 0
        return ioctl(descriptor, UInt(FIONREAD), &count) == 0 ? count : 0
    }
}
