import Foundation
import Platform

/// A pseudo-terminal, seen from the server's end. The caller closes `descriptor`.
struct PseudoTerminal {
    let descriptor: Int32
    /// The path of the session's end.
    let device: String

    /// Nil if the system has none left.
    init?() {
        guard let opened = TerminalDevice.openPseudoTerminal() else { return nil }
        descriptor = opened.descriptor
        device = opened.path
    }

    func resize(_ size: (columns: Int, rows: Int)) { TerminalDevice(descriptor).resize(size) }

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
        atSessionsEnd { count = TerminalDevice($0).unreadBytes }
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
