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

/// A pipeline such as `$x := a b | c`. Each command gets the previous command's result as its last argument.
struct Pipeline: Sendable {
    var variables: [String] = []
    /// Whether the variables are declared with `:=`, not assigned with `=`.
    var isDeclaration = false
    var commands: [Command] = []

    struct Command: Sendable {
        var operands: [Operand] = []
        /// `file:line:column`, and the command as written, for errors.
        var place = ""
        var source = ""
    }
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
    package enum Kind: Sendable {
        case syntax, execution
        /// An argument has the wrong type.
        case argument
        /// The chart's own error message, from a call to `required` or `fail`.
        case demand
    }

    /// The cause, in Go's words.
    package var reason: String
    package var kind: Kind
    /// `file:line`; nil until the error has left the function that threw it.
    package var place: String?
    /// The template and the command that failed; nil for an error of syntax.
    var source: String?

    /// An error without a place.
    package init(_ reason: String, kind: Kind = .execution) {
        self.reason = reason
        self.kind = kind
    }

    package var description: String {
        "template: " + (place.map { $0 + ": " } ?? "") + (source.map { "executing \($0): " } ?? "")
            + reason
    }
}
