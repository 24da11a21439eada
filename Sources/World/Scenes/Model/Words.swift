import Phrases

/// Whether a text reports something good or bad. The terminal shows the tone with a symbol instead of a colour.
enum Tone: String {
    case plain, good, bad
    /// A remark, or something that plays no part now.
    case faint
}

/// A `Shape` as text, for the terminal and for a screen reader.
struct Words: Hashable {
    /// How the text and the shape's parts are arranged.
    enum Style: Hashable {
        /// Neither the shape nor its parts are printed. The page's wires and legends use this style.
        case hidden
        /// Only the parts are printed. If there are more than `limit`, the least urgent parts are replaced by a count.
        case group(limit: Int)
        case line
        /// Prints `text`, followed by `value`. If they do not fit on one line, `value` moves to the next line.
        case entry
        /// Adjacent items share lines. `value` precedes the first item, as in `stopped: a · b`.
        case item
        /// `text ──▶ value`.
        case link
        /// `text`, a bar, and `value`.
        case gauge(part: Int, whole: Int)
        /// An arrow from the box above to the box below. With a bad tone, the arrow does not reach
        /// its target. `value` is what the arrow carries, and appears only in the JSON.
        case arrow
        /// A frame around the parts, with `text` as its title.
        case box
        /// The parts are boxes side by side. `isCut` is true if no traffic passes between them.
        case columns(isCut: Bool)
        case indented
        /// The first row has the headings.
        case table([[Phrase]])
        /// The names of the left party, the store and the right party, followed by their messages in order.
        case lanes([Phrase], [Message])
        /// The first part is a box at the left. The other parts are boxes that watch the first box.
        /// The terminal shortens the lists in the boxes until the scene fits the screen.
        case watchers
        /// A watcher's wire, with `cargo` waiting on it. `isBack` is true if the wire leads away from the watcher.
        case wire(cargo: [Phrase], isBack: Bool)
    }

    /// A read or a write between one of the two parties and the store.
    struct Message: Hashable {
        /// The kind of the message, and its result.
        enum Course: String {
            case read, write
            /// A write that the store refuses with a conflict.
            case bounce
            /// A lost update: a write that is stored, and overwrites a change that its sender has not seen.
            case loss
        }

        let isLeft: Bool
        let course: Course
        /// The typed command that sent the message.
        let caption: Phrase
        /// The content, such as `based on v512`.
        let label: Phrase
        /// The stored version afterwards, or the reason for the refusal.
        let result: Phrase
    }

    var style: Style
    var text: Phrase
    var value: Phrase
    var tone: Tone

    init(_ style: Style, _ text: Phrase = "", value: Phrase = "", tone: Tone = .plain) {
        self.style = style
        self.text = text
        self.value = value
        self.tone = tone
    }
}

extension Shape {
    /// The shape's `terminalWords`. If those are nil, the texts that the shape has on the page are used.
    var words: Words {
        if let terminalWords { return terminalWords }
        let tone: Tone =
            switch state {
            case .good: .good
            case .bad, .off, .untrue: .bad
            case .faint, .leaving, .done: .faint
            case .plain, .busy, .open, .goal: .plain
            }
        let value = Phrase.list([note, remark].filter { !$0.isEmpty })
        let whole = value.isEmpty ? label : label + Phrase(": ", "：") + value
        switch form {
        case .frame, .band, .panel: return Words(.box, whole, tone: tone)
        case .row: return Words(.link, label, value: value, tone: tone)
        case .chip:
            return Words(
                .item, label, value: state == .off ? Phrase("stopped", "已停止") : "", tone: tone)
        case .wire, .tag, .advice, .button, .pile: return Words(.hidden, whole, tone: tone)
        default: return Words(.line, whole, tone: tone)
        }
    }

    /// Returns a copy with different words for the terminal, such as a full name that the page has to shorten. If an
    /// argument is omitted, the current value is kept.
    func inTerminal(
        as style: Words.Style? = nil, _ text: Phrase? = nil, value: Phrase? = nil, tone: Tone? = nil
    ) -> Shape {
        let old = words
        return with {
            $0.terminalWords = Words(
                style ?? old.style, text ?? old.text, value: value ?? old.value,
                tone: tone ?? old.tone)
        }
    }

    func holding(_ parts: [Shape]) -> Shape { with { $0.parts += parts } }

    /// A shape without a place, which only the terminal shows.
    init(_ words: Words, id: String = "", parts: [Shape] = []) {
        self.init(.text, id, .zero)
        terminalWords = words
        self.parts = parts
    }

    static func line(_ text: Phrase, _ tone: Tone = .plain) -> Shape {
        Shape(Words(.line, text, tone: tone))
    }

    static func arrow(_ text: Phrase, _ tone: Tone = .plain) -> Shape {
        Shape(Words(.arrow, text, tone: tone))
    }

    static func link(_ from: Phrase, _ to: Phrase, _ tone: Tone = .plain) -> Shape {
        Shape(Words(.link, from, value: to, tone: tone))
    }

    static func box(_ id: String, _ title: Phrase, _ tone: Tone = .plain, _ parts: [Shape]) -> Shape
    {
        Shape(Words(.box, title, tone: tone), id: id, parts: parts)
    }

    static func columns(_ boxes: [Shape], isCut: Bool = false) -> Shape {
        Shape(Words(.columns(isCut: isCut)), parts: boxes)
    }

    /// The terminal prints at most `limit` of `shapes`, and the number of omitted shapes. If any
    /// are omitted, the shapes are sorted by tone, with problems first.
    static func atMost(_ limit: Int, of shapes: [Shape]) -> Shape {
        Shape(Words(.group(limit: limit)), parts: shapes)
    }

    static func pageOnly(_ shapes: [Shape]) -> Shape { Shape(Words(.hidden), parts: shapes) }
}
