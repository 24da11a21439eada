import Phrases

/// A picture of a part of the cluster, as data. The code in `Terminal/` and `Page/` receives nothing else.
///
/// A scene is a tree of shapes. The page draws each shape at its place. The terminal ignores the
/// places, and prints the `Words` of each shape, nested as in the tree.
package struct Scene {
    /// The width of the page's frame.
    static let width = 960
    /// The height of the page's frame. A scene whose rows do not fit is taller, and scrolls.
    static let height = 390

    let kind: SceneName.Kind
    let title: Phrase
    /// The present state.
    var shapes: [Shape]
    /// One sentence about the present state, which the page shows below the picture.
    var caption: Phrase = ""
    var film: Film?
    /// The command that partitions the network, without its list of members; empty if the scene has no such command.
    var cutCommand = ""
    /// A variant of `shapes` that omits the last request and its result; nil if `shapes` show no request.
    var atRest: [Shape]?
}

/// What one command has caused, hop by hop.
struct Film {
    /// Identifies the film. The key stays the same when hops are added.
    let key: String
    /// The command.
    let title: Phrase
    /// The hops, in the order in which they were recorded. Never empty.
    let hops: [Hop]

    init?(_ key: String, _ title: Phrase, _ hops: [Hop]) {
        guard !hops.isEmpty else { return nil }
        self.key = key
        self.title = title
        self.hops = hops
    }
}

/// One step of a film.
struct Hop {
    /// Identifies the hop. The key stays the same when the film gets more hops.
    let key: String
    let caption: Phrase
    /// The whole picture after this hop.
    let shapes: [Shape]
    var flights: [Flight] = []
    /// The IDs of the shapes that act in this hop.
    var lit: [String] = []
    /// What a click on a token shows: the request or the message.
    var details: [String] = []
}

/// The path of one token, which is the moving dot that stands for a message.
struct Flight {
    /// The paths that the token follows, one after another. Never empty.
    let legs: [Path]
    let label: Phrase
    /// The prefix of the token's label: a verb, or the name of the message's payload.
    let cargo: Phrase
    let state: Shape.State
    let head: Shape.Head
    /// Where the token stands when the film is paused.
    let rest: Point
    /// Where the page shows the hop's number after the hop ends; nil to show no number.
    var mark: Point?

    init(
        _ legs: [Path], _ label: Phrase = "", cargo: Phrase = "", state: Shape.State = .plain,
        head: Shape.Head = .arrow, rest: Point? = nil
    ) {
        self.legs = legs
        self.label = label
        self.cargo = cargo
        self.state = state
        self.head = head
        self.rest = rest ?? legs[0].middle
        mark = legs[0].middle
    }

    func marked(at mark: Point?) -> Flight {
        var copy = self
        copy.mark = mark
        return copy
    }
}
