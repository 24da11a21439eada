package import Practice
import Tutor
package import API
package import Editors
import Encoding
package import Session
package import Simulation

/// A request that a page sends to its session.
package enum PageRequest {
    /// Requests that change nothing in the session.
    package enum Look {
        /// Chooses a scene by the arguments of `draw`. Empty for the scene that the lab names.
        case show(String)
        case inspect(String)
        case read(String)
    }

    case look(Look)
    case speed(Double), step, submit
    /// Ends the pause at a question or at a step's result.
    case goOn
    /// Runs a button's command at the active prompt. Any partly typed line is restored afterwards.
    case run(String)
    /// Requests the proof of the open lab, or the proofs of the last exam.
    case download(ofExam: Bool, learner: String?)
    case ownCluster
    case rewind(SimulatedInstant), lab(String, isForAll: Bool)
    /// Makes a terminal the active one. A terminal that does not exist yet is opened.
    case front(String)
    /// An entered line, Ctrl-C, Ctrl-D or Ctrl-Z.
    case type(SessionInput, terminal: String)
    /// What the learner has pressed while an editor or the pager is open.
    case keys(String)
    /// The learner has pressed Enter while a command runs. The page keeps the line until the next prompt.
    case typedAhead(isEmptyLine: Bool)
    /// Requests completions for Tab. `before` and `after` are the parts of the line before and after the cursor.
    case complete(before: String, after: String, terminal: String)
    /// Asks for the lines that were entered earlier.
    case history
    case resize(ScreenSize)
    /// Saves a file. `replaces` is true if the editor had loaded the existing file.
    case write(name: String, text: String, replaces: Bool)
    /// Asks the API server to validate a file.
    case check(String)
    case visit(site: String, path: String)
    /// The presenter leaves the demonstration's script after this many items. If nil, the presenter returns to it.
    case detour(Int?)
    /// The settings of a class's exam. Only a class's server sends this request, so `types` does not include it.
    case exam(ExamRunner.Order)

    /// The types of messages that a server passes on to a session.
    package static let types: Set<FromPage> = [
        .show, .inspect, .read, .speed, .step, .submit, .rewind, .line, .interrupt, .end, .front,
        .write, .check, .visit, .detour, .goOn, .run, .download, .ownCluster, .keys, .ahead,
        .complete, .history, .suspend, .size,
    ]

    /// Parses a message from the page. Returns nil if the message is not a request.
    package init?(_ message: Value) {
        let value = message["value"]
        let text = message.text("value")
        let terminal = value["terminal"].string ?? ""
        guard terminal.wholeMatch(of: /[\w.-]{0,40}/) != nil else { return nil }
        switch FromPage(of: message) {
        case .show: self = .look(.show(text))
        case .inspect: self = .look(.inspect(text))
        case .read: self = .look(.read(text))
        case .speed: self = .speed(min(max(value?.real ?? 1, 0), 1))
        case .step: self = .step
        case .goOn: self = .goOn
        case .run: self = .run(Self.oneLine(value))
        case .download:
            self = .download(ofExam: value["of"] == "exam", learner: value["learner"].string)
        case .ownCluster: self = .ownCluster
        case .submit: self = .submit
        case .lab:
            self = .lab(
                value.string ?? String(value.int ?? 0), isForAll: message["isForAll"] == true)
        case .exam:
            var order = ExamRunner.Order()
            order.tasks = value["tasks"].int
            order.minutes = value["minutes"].int
            order.level = value["level"].int
            order.word = value["word"].string
            order.end = value["end"].int
            order.reportTime = value["reportTime"].int
            order.curriculum = value["curriculum"].string
            order.isMock = value["isMock"].bool == true
            order.seed = value["seed"].string.flatMap { UInt64($0) }
            self = .exam(order)
        case .rewind:
            let milliseconds = Int64(min(max(value.int ?? 0, 0), 1 << 43))
            self = .rewind(SimulatedInstant(nanosecondsSinceEpoch: milliseconds * 1_000_000))
        case .line: self = .type(.line(value["text"].string ?? ""), terminal: terminal)
        case .interrupt: self = .type(.interrupt, terminal: terminal)
        case .end: self = .type(.endOfFile, terminal: terminal)
        case .suspend: self = .type(.suspend, terminal: terminal)
        case .keys: self = .keys(value["text"].string ?? "")
        case .ahead: self = .typedAhead(isEmptyLine: value == true)
        case .complete:
            self = .complete(
                before: value["before"].string ?? "", after: value["after"].string ?? "",
                terminal: terminal)
        case .history: self = .history
        case .size: self = .resize(ScreenSize(ofPage: value))
        case .front: self = .front(terminal)
        case .write:
            self = .write(
                name: Self.oneLine(value["name"]), text: value["text"].string ?? "",
                replaces: value["replaces"].bool == true)
        case .check: self = .check(Self.oneLine(value))
        case .visit:
            self = .visit(site: Self.oneLine(value["site"]), path: Self.oneLine(value["path"]))
        case .detour: self = .detour(value.int)
        default: return nil
        }
    }

    private static func oneLine(_ value: Value?) -> String {
        String((value.string ?? "").prefix { !$0.isNewline })
    }
}

extension ScreenSize {
    /// Reads the value of a `size` message, and keeps the size within limits.
    package init(ofPage value: Value?) {
        self.init(
            columns: min(max(value["columns"].int ?? 80, 20), 400),
            rows: min(max(value["rows"].int ?? 24, 5), 200))
    }
}
