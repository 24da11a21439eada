import Phrases

/// One thing in a `Scene`: its place and look on the page, and its `words` in the terminal.
///
/// A shape has no place if the page has no room for it. `page/map/shapes.js` draws each form.
struct Shape: Hashable {
    /// The look of a shape on the page.
    enum Form: String {
        /// A machine or another thing that holds shapes. The label is at the upper left, the note at the upper right.
        case frame
        /// A tinted area, whose texts are placed as in a frame.
        case band
        /// A card with its label at the top, and room for shapes below.
        case panel
        case card, chip, terminal, diamond
        /// An object that a user has created. It shows `count` small pods, of which `share` are ready.
        case wish
        /// A cylinder: etcd, a cache or a volume.
        case store
        /// A hexagon as high as its box. The texts stand below it, and may be as wide as the box.
        case pod
        /// A circle; `share` is a timer around it.
        case member
        /// A Service.
        case bar
        /// A name above its value, or beside it in a low box.
        case row
        /// A file.
        case paper
        /// Work that waits.
        case pile
        /// An entry of a log, or a key in a queue.
        case cell
        /// A text that is crossed out.
        case stamp
        /// A bar that is filled to `share`, with the label at its left and the note at its right.
        case gauge
        /// `text` is aligned left in its box, and `tag` is centred.
        case text, tag
        /// A large text that is aligned left.
        case value
        case wire
        /// An object of a race: its name, a note about it, and a remark at the right.
        case object
        /// A watch event that waits on a wire.
        case event
        case button
        /// A text that says what to click. A read-only page leaves it out.
        case advice
    }

    /// The state of the thing that a shape stands for. The page never shows it by colour alone.
    enum State: String {
        case plain, faint, good, bad
        /// Under way: a pod that starts, or a request for votes.
        case busy
        /// Not yet in effect: a pod without a node, or an entry that is not committed.
        case open
        /// Stopped, or without power.
        case off
        case leaving, done
        /// What the open step asks for.
        case goal
        /// Something that exists for one party and not for another, such as a deleted pod in a cache.
        case untrue
    }

    /// The end of a wire.
    enum Head: String {
        case none, arrow, dot
        /// The message is lost at this end.
        case cross
        /// The message is blocked at this end.
        case barrier
    }

    /// The same in every frame of a film, so that the page can move the shape.
    var id: String
    let form: Form
    var box = Rect.zero
    /// The page shortens a text that does not fit.
    var label: Phrase = ""
    var note: Phrase = ""
    var remark: Phrase = ""
    var state = State.plain
    /// One of `Palette.count` colours that tell owners apart.
    var hue: Int?
    /// Unit: percent.
    var share: Int?
    /// How many things the shape stands for; nil for one.
    var count: Int?
    /// What a click inspects (`Inspection`); empty if nothing.
    var thing = ""
    /// The scene that a click opens, as arguments of `draw`; empty if there is none.
    var opens = ""
    /// What a click types into the terminal; empty if nothing.
    var command = ""
    /// The words by which a lesson can mention it.
    var names: [String] = []
    /// Its name as an argument of `Scene.cutCommand`; empty if it cannot be partitioned off.
    var member = ""
    var path: Path?
    var head = Head.none
    /// Whether messages travel along the wire all the time, or the timer runs all the time.
    var pulses = false
    /// The shapes that belong to this one, in the order in which the terminal prints them.
    var parts: [Shape] = []
    /// Nil if the terminal prints the same texts as the page.
    var terminalWords: Words?

    init(
        _ form: Form, _ id: String, _ box: Rect, _ label: Phrase = "", note: Phrase = "",
        state: State = .plain, hue: Int? = nil, thing: String = "", names: [String] = []
    ) {
        self.form = form
        self.id = id
        self.box = box
        self.label = label
        self.note = note
        self.state = state
        self.hue = hue
        self.thing = thing
        self.names = names
    }

    init(
        wire id: String, _ path: Path, _ state: State = .plain, head: Head = .arrow, hue: Int? = nil
    ) {
        form = .wire
        self.id = id
        self.path = path
        self.state = state
        self.head = head
        self.hue = hue
    }

    init(
        gauge id: String, _ box: Rect, part: Int, of whole: Int, _ label: Phrase = "",
        note: Phrase = "", state: State = .plain, hue: Int? = nil
    ) {
        self.init(.gauge, id, box, label, note: note, state: state, hue: hue)
        share = whole > 0 ? Int(min(100, (100 * Double(part) / Double(whole)).rounded(.up))) : 0
        terminalWords = Words(.gauge(part: part, whole: whole), label, value: note)
    }

    /// Returns a copy to which `change` was applied.
    func with(_ change: (inout Shape) -> Void) -> Shape {
        var copy = self
        change(&copy)
        return copy
    }
}

extension [Shape] {
    /// The shapes of the tree that have a place, without what only the terminal needs.
    var forPage: [Shape] {
        flatMap { shape -> [Shape] in
            var own = shape
            own.parts = []
            own.terminalWords = nil
            return (shape.path == nil && shape.box == .zero ? [] : [own]) + shape.parts.forPage
        }
    }

    /// The same shapes without places, so that only the terminal shows them.
    var terminalOnly: [Shape] {
        map { shape in
            shape.with {
                $0.box = .zero
                $0.path = nil
                $0.parts = $0.parts.terminalOnly
            }
        }
    }
}
