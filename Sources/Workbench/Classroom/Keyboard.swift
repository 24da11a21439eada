/// Types a learner's keys into a terminal, which has room for only a few thousand at a time.
///
/// **Invariants**
/// 1. A paste is typed whole or refused whole. Only Ctrl-C discards keys.
/// 2. Ctrl-C does not wait behind keys that the session is not reading.
/// 3. Readline gets the end mark of a bracketed paste before any Ctrl-C. The terminal discards
///    unread input at Ctrl-C, and readline would wait for the mark for ever.
///
/// The caller calls `pump()` every `Defaults.keyMillis` while `isBusy`.
struct Keyboard {
    private static let interrupt: [UInt8] = [3]
    private static let pasteEnd = Array("\u{1B}[201~".utf8)
    /// In line mode the system cuts a longer line. Source: termios(3).
    private static let lineBytes = 4095

    private let terminal: PseudoTerminal
    private var waiting: ArraySlice<UInt8> = []
    /// Whether the session may still be reading a bracketed paste.
    private var isPasting = false
    /// For how many pumps the terminal has had no unread input. It shows new input with a delay.
    private var quietPumps = 0
    /// While Ctrl-C waits for the end of a paste to be read: how many more pumps it waits at most.
    private var interruptPumps: Int?

    init(_ terminal: PseudoTerminal) { self.terminal = terminal }

    var isBusy: Bool { !waiting.isEmpty || isPasting }

    /// Takes a key or a whole paste. **Throws** if too much would wait.
    mutating func type(_ keys: [UInt8]) throws(Refusal) {
        if keys == Self.interrupt { return interrupt() }
        guard keys.count <= Defaults.pasteBytes else {
            throw Refusal(
                "Nothing was pasted: a paste may have \(Defaults.pasteBytes / 1000) kB. Paste smaller parts."
            )
        }
        guard waiting.count + keys.count <= 2 * Defaults.pasteBytes else {
            throw Refusal(
                "Nothing was typed: earlier input is still waiting. Wait, or press Ctrl-C to discard it."
            )
        }
        waiting += keys
        if keys.suffix(Self.pasteEnd.count).elementsEqual(Self.pasteEnd) {
            (isPasting, quietPumps) = (true, 0)
        }
        feed()
    }

    /// Types what the terminal has room for by now.
    mutating func pump() {
        if isPasting {
            let isAllTyped = waiting.isEmpty || interruptPumps != nil
            quietPumps = isAllTyped && !terminal.hasUnreadInput ? quietPumps + 1 : 0
            interruptPumps? -= 1
            if quietPumps > 2 || interruptPumps == 0 { endPaste() }
        }
        feed()
    }

    private mutating func feed() {
        guard interruptPumps == nil, !waiting.isEmpty,
            waiting.count < Self.lineBytes || !terminal.collectsLines
        else { return }
        waiting = waiting.dropFirst(terminal.type(waiting))
        if waiting.isEmpty { waiting = [] }
    }

    private mutating func interrupt() {
        guard interruptPumps == nil else { return }
        if isBusy || terminal.hasUnreadInput { terminal.discardInput() }
        waiting = []
        guard isPasting else { return _ = terminal.type(Self.interrupt[...]) }
        _ = terminal.type(Self.pasteEnd[...])
        (quietPumps, interruptPumps) = (0, Defaults.interruptPumps)
    }

    private mutating func endPaste() {
        if interruptPumps.take() != nil { _ = terminal.type(Self.interrupt[...]) }
        // Keys that were typed after Ctrl-C may hold another paste.
        (isPasting, quietPumps) = (waiting.contains(Self.pasteEnd), 0)
    }
}
