package import API

/// The type of a message `{type, value}` between a session, its server and the page.
///
/// `page/messages.d.ts` defines the values. A test checks that the file and this code use the same type names.
package protocol PageMessage: RawRepresentable<String>, CaseIterable {}

extension PageMessage {
    /// Reads the type of `message`. Returns nil if this enumeration has no such case.
    package init?(of message: Value) { self.init(rawValue: message.text("type")) }

    /// A message of this type, with further `members`.
    package func message(_ value: Value, _ members: Value = [:]) -> Value {
        var message: Value = ["type": .string(rawValue), "value": value]
        for (name, member) in members.object ?? Object() { message[name] = member }
        return message
    }
}

extension Value {
    /// The message that adds `text` to the screen of `terminal`.
    package static func output(_ text: String, at terminal: String) -> Value {
        ToPage.output.message(["terminal": .string(terminal), "text": .string(text)])
    }
}

/// The messages that a page receives. `page/messages.d.ts` calls them `Incoming`.
package enum ToPage: String, PageMessage {
    case announcement, clock, exam, file, files, forget, given, gradebook, grades, grid, hand, held
    case inspection, labs, learners, lesson, notice, pictures, points, pong, printed, progress
    case refused, replaced, replay, result, saved, scene, seat, sites, size, task, terminals, typed
    case deck, demo, detour, opened, poll, question, remark, sitting, tally, welcome
    case closed, namesake, solutions
    case completion, download, history, offers, output
    case askName = "ask-name"
    case review
    case examReport = "exam-report"
    case lastExam = "last-exam"
}

/// The messages that a page sends. `page/messages.d.ts` calls them `Outgoing`.
package enum FromPage: String, PageMessage {
    case announce, check, demo, end, exam, free, grade, gradebook, grid, hand, inspect, interrupt
    case keys, lab, leave, line, moment, part, ping, read, remove, replay, rewind, show, size
    case ask, detour, front, present, vote, speed, step, submit, tell, visit, watch, write
    case goOn = "go-on"
    case ahead, complete, download, history, run, suspend
    case ownCluster = "own-cluster"
    case addProof = "add-proof"
    case closeHandIns = "close-hand-ins"
    case openHandIns = "open-hand-ins"
    case showSolutions = "show-solutions"
    case withholdSolutions = "withhold-solutions"
    case moreTime = "more-time"
    case endExam = "end-exam"
    case freeAbsent = "free-absent"
}

/// The messages that a session sends to its class's server. No page receives them.
package enum ToClass: String, PageMessage { case proof, stumble }
