import API

/// One piece of a parsed template.
indirect enum TemplateNode: Sendable {
    enum Control: String, Sendable { case `if`, with, range }

    case text(String)
    case action(Pipeline)
    case control(Control, Pipeline, body: [TemplateNode], otherwise: [TemplateNode])
    case template(String, Pipeline?)
    case leaveLoop, nextTurn
}

/// `$x := a b | c`: each command gets the result of the one before as its last argument.
struct Pipeline: Sendable {
    var variables: [String] = []
    /// `:=` rather than `=`.
    var isDeclaration = false
    var commands: [[Operand]] = []
    /// `file:line`, and the pipeline as written, for errors.
    var place = ""
    var source = ""
}

/// One word of a command, and the fields after it: `$x.a.b`.
struct Operand: Sendable {
    enum Root: Sendable {
        case dot
        case variable(String)
        case function(String)
        case literal(Value)
        case nested(Pipeline)
    }

    var root: Root
    var fields: [String] = []
}

/// Why a template cannot be parsed or run.
package struct TemplateError: Error, CustomStringConvertible {
    /// The cause, in Go's words.
    package let reason: String
    /// `file:line`; nil until the error has left the function that threw it.
    package var place: String?
    /// The pipeline that failed; nil for an error of syntax.
    var source: String?

    /// An error without a place.
    package init(_ reason: String) { self.reason = reason }

    package var description: String {
        "template: " + (place.map { $0 + ": " } ?? "")
            + (source.map { "executing at <\($0)>: " } ?? "") + reason
    }
}
