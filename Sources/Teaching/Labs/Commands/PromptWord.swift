import Encoding
package import Session
package import Transcript

/// The prompt words: the commands that Kubarium itself handles at the prompt, such as `hint` and
/// `check`.
///
/// Typing a prompt word only queues a request. `TutorCore` carries out the request after the
/// command line has ended, so that Kubarium's reply never mixes with the output of a program.
///
/// A new prompt word needs a case here, an entry in `PromptWord+Help.swift`, and a case in
/// `TutorCore.dispatch`.
package enum PromptWord: String, CaseIterable, Sendable {
    case labs, lab, next, drill, exam, task, check, hint, answer, optional, solution, skip, undo
    case reset, progress, submit, save, images, help

    /// Whether the prompt word is installed as a program on the master host. Any other prompt word
    /// is handled before the shell sees the line, and so cannot be combined with other commands.
    ///
    /// Do not install a new prompt word as a program. The additional file on the master host would
    /// change the output of saved sessions when they are replayed.
    package var isProgram: Bool {
        switch self {
        case .check, .help, .hint, .images, .lab, .labs, .next, .progress, .reset, .save, .skip,
            .solution, .task, .undo:
            true
        default: false
        }
    }

    /// Whether the prompt word also works in a container's shell. In a container, `drill` starts
    /// the DNS client of that name instead.
    package var worksInContainers: Bool { self != .drill }

    /// Whether typing the prompt word adds an entry to the session's recording, from which the
    /// session can be replayed.
    package var isRecorded: Bool { ![.drill, .exam, .submit].contains(self) }

    package var usage: String { HelpEntry.named(rawValue)?.usage ?? rawValue }

    /// Creates the prompt word with which `line` begins. Returns nil if `line` begins with anything
    /// else.
    package init?(beginning line: String) {
        self.init(rawValue: Self.firstWord(of: line))
    }

    package static func firstWord(of line: String) -> String {
        String(line.split(separator: " ").first ?? "")
    }
}

/// A prompt word, such as `hint`, with its arguments.
package struct PromptRequest: Sendable, Hashable {
    package var word: PromptWord
    package var arguments: [String]

    package init(_ word: PromptWord, arguments: [String] = []) {
        self.word = word
        self.arguments = arguments
    }

    /// Parses a line that Kubarium itself handles, such as `answer 3`. Returns nil if the line must
    /// go to the shell or to a running program instead.
    package init?(line: String, for reader: SessionTerminal.Reader, isInContainer: Bool = true) {
        guard let word = PromptWord(beginning: line), reader != .program else { return nil }
        let arguments = line.split(separator: " ").dropFirst().map(String.init)
        let worksElsewhere = word.worksInContainers || word == .drill && !isInContainer
        let isTaken = reader == .shellOnMaster ? !word.isProgram : worksElsewhere
        switch word {
        case _ where !isTaken: return nil
        // Take the rest of the line as one argument. In an answer, quotes and `$` have no special
        // meaning.
        case .answer:
            self.init(
                word, arguments: [String(line.trimmed.dropFirst(word.rawValue.count)).trimmed])
        // Remove the quotes of a name such as 'Ann Lee'.
        case .submit where line.contains(where: { "'\"".contains($0) }):
            let words = CommandWords(line).commands.joined().joined()
            self.init(word, arguments: Array(words.dropFirst()))
        case .drill, .exam, .progress, .submit: self.init(word, arguments: arguments)
        case _ where arguments.count > 1: return nil
        default: self.init(word, arguments: arguments)
        }
    }
}

extension Transcript.Command {
    /// Whether this is a command that Kubarium adds to the prompt, such as `hint` or `clock`, and
    /// not a command that works on the cluster.
    package var isOwn: Bool {
        // Treat the line as a prompt word only if each output line is empty or begins with `##`.
        // Other output, such as `not found`, means that a shell has received the line.
        let isOwnInShell =
            PromptRequest(
                line: input.first ?? "", for: prompt.isHost ? .shellOnMaster : .shellElsewhere)
            != nil && output.allSatisfy { $0.hasPrefix("##") || $0.isEmpty }
        return isOwnInShell
            || prompt.readsWord(in: input.first, besides: ["clock", "draw", "timeline"])
    }
}

extension Prompt {
    /// Whether `line`, typed at this prompt, begins with a `PromptWord` or with one of `others`.
    package func readsWord(in line: String?, besides others: [String] = []) -> Bool {
        guard isHost, let line else { return false }
        return PromptWord(beginning: line) != nil || others.contains(PromptWord.firstWord(of: line))
    }
}
