import Foundation

/// A pseudo-terminal, seen from the server's end. The caller closes `descriptor`.
struct PseudoTerminal {
    let descriptor: Int32
    /// The path of the session's end.
    let device: String

    /// Linux's TIOCSPTLCK and TIOCGPTN, which Swift does not import.
    private static let (unlock, number): (UInt, UInt) = (0x4004_5431, 0x8004_5430)

    /// Nil if the system has none left.
    init?() {
        var number: Int32 = 0
        descriptor = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK)
        guard ioctl(descriptor, Self.unlock, &number) == 0,
            ioctl(descriptor, Self.number, &number) == 0
        else {
            close(descriptor)
            return nil
        }
        device = "/dev/pts/\(number)"
    }

    func resize(_ size: (columns: Int, rows: Int)) {
        var window = winsize(
            ws_row: UInt16(size.rows), ws_col: UInt16(size.columns), ws_xpixel: 0, ws_ypixel: 0)
        _ = ioctl(descriptor, UInt(TIOCSWINSZ), &window)
    }

    /// Types as many of `bytes` as there is room for; returns how many.
    func type(_ bytes: ArraySlice<UInt8>) -> Int {
        max(0, bytes.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) })
    }

    /// Whether the system collects input in lines, as it does while a command runs.
    var collectsLines: Bool {
        var modes = termios()
        return tcgetattr(descriptor, &modes) == 0 && modes.c_lflag & tcflag_t(ICANON) != 0
    }

    /// Whether input waits for the session to read it.
    var hasUnreadInput: Bool {
        var count: Int32 = 0
        atSessionsEnd { _ = ioctl($0, UInt(FIONREAD), &count) }
        return count > 0
    }

    func discardInput() { atSessionsEnd { tcflush($0, TCIFLUSH) } }

    private func atSessionsEnd(_ body: (Int32) -> Void) {
        let end = open(device, O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK)
        guard end >= 0 else { return }
        body(end)
        close(end)
    }
}
