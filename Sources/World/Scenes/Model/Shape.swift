import Phrases

/// One thing in a `Scene`: its place and look on the page, and its `words` in the terminal.
///
/// A shape has no position if the page has no room for it. `page/map/shapes.js` draws each form.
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
        /// An object that a user has created. It shows `count` small pods, and `share` is the percentage that is ready.
        case wish
        /// A cylinder: etcd, a cache or a volume.
        case store
        /// A hexagon as high as its box. The texts stand below it, and may be as wide as the box.
        case pod
        /// A circle. `share` is drawn as a timer ring around the circle.
        case member
        /// A Service.
        case bar
        /// A name with its value below. If the box has too little height, the value is beside the name.
        case row
        /// A file.
        case paper
        /// A pile of pending work.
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
        /// In progress, such as a starting pod or a request for votes.
        case busy
        /// Not yet in effect: a pod without a node, or an entry that is not committed.
        case open
        /// Stopped, or without power.
        case off
        case leaving, done
        /// An object that the open step requires.
        case goal
        /// Something that exists for one party but not for another, such as a deleted pod in a cache.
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

    /// The shape's ID. It is the same in every frame of a film, so that the page can animate the shape.
    var id: String
    let form: Form
    var box = Rect.zero
    /// The shape's main text. The page shortens it if it does not fit.
    var label: Phrase = ""
    var note: Phrase = ""
    var remark: Phrase = ""
    var state = State.plain
    /// One of `Palette.count` colours that tell owners apart.
    var hue: Int?
    /// The share that the shape displays, as a percentage.
    var share: Int?
    /// How many things the shape stands for; nil for one.
    var count: Int?
    /// What a click inspects (`Inspection`); empty if nothing.
    var thing = ""
    /// The arguments of `draw` for the scene that a click opens; empty if a click opens no scene.
    var opens = ""
    /// The command that a click types into the terminal; empty if there is none.
    var command = ""
    /// The words with which a lesson can refer to this shape.
    var names: [String] = []
    /// The shape's name as an argument of `Scene.cutCommand`; empty if the shape cannot be partitioned off.
    var member = ""
    var path: Path?
    var head = Head.none
    /// Whether messages travel along the wire all the time, or the timer runs all the time.
    var pulses = false
    /// The shapes that belong to this one, in the order in which the terminal prints them.
    var parts: [Shape] = []
    /// The shape's text for the terminal; nil if the terminal prints the same texts as the page.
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
    /// A flat list of the positioned shapes in the tree, without the data that only the terminal needs.
    var forPage: [Shape] {
        flatMap { shape -> [Shape] in
            var own = shape
            own.parts = []
            own.terminalWords = nil
            return (shape.path == nil && shape.box == .zero ? [] : [own]) + shape.parts.forPage
        }
    }

    /// These shapes with their positions removed, so that only the terminal shows them.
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
