import Phrases

/// A picture of a part of the cluster, as data. It is all that `Terminal/` and `Page/` get.
///
/// A scene is a tree of shapes. The page draws each shape at its place. The terminal ignores the
/// places, and prints the `Words` of each shape, nested as in the tree.
package struct Scene {
    /// The width of the page's frame.
    static let width = 960
    /// The height of the page's frame. A scene with more rows than fit is higher, and scrolls.
    static let height = 390

    let kind: SceneName.Kind
    let title: Phrase
    /// The present state.
    var shapes: [Shape]
    /// One sentence about the present state, which the page shows below the picture.
    var caption: Phrase = ""
    var film: Film?
    /// The command that partitions the network, without its list of members; empty if there is none.
    var cutCommand = ""
    /// `shapes` without the last request and its result; nil if they show no request.
    var atRest: [Shape]?
}

/// What one command has caused, hop by hop.
struct Film {
    /// Identifies it, also after the film has got more hops.
    let key: String
    /// The command.
    let title: Phrase
    /// Never empty. Order: as they were recorded.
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
    /// Identifies it, also after the film has got more hops.
    let key: String
    let caption: Phrase
    /// The whole picture after this hop.
    let shapes: [Shape]
    var flights: [Flight] = []
    /// The ids of the shapes that act.
    var lit: [String] = []
    /// What a click on a token shows: the request or the message.
    var details: [String] = []
}

/// The path of one token, which is the moving dot that stands for a message.
struct Flight {
    /// Never empty. The token passes them one after the other.
    let legs: [Path]
    let label: Phrase
    /// The word before the label: a verb, or what the message carries.
    let cargo: Phrase
    let state: Shape.State
    let head: Shape.Head
    /// Where the token stands when the film is paused.
    let rest: Point
    /// Where the page leaves the hop's number after the hop; nil to leave none.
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
