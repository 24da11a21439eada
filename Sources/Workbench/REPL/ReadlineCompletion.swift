import CReadline
import Foundation
import HostTerminal
import Interaction

/// Converts the results of a `Completer` to readline's format.
enum ReadlineCompletion {
    typealias Matches = UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>

    /// Returns the completions for Tab in readline's format. The word to replace begins at byte `start`.
    static func matches(_ start: Int) -> Matches? {
        guard let text = creadline_line() else { return nil }
        let line = String(cString: text)
        let cursor = Int(creadline_point())
        let found = MainActor.assumeIsolated {
            LineEditor.current?.session?.complete(line, cursor: cursor)
        }
        guard let found else { return nil }
        let fitting = fit(found, to: start, of: line)
        creadline_finish_completion(fitting.isComplete ? 1 : 0)
        return list(fitting)
    }

    /// Removes from each candidate the part that precedes `start`. This is needed because readline's current word may
    /// be only a suffix of the shell's word.
    static func fit(_ completion: Completion, to start: Int, of line: String) -> Completion {
        guard completion.start < start else { return completion }
        let bytes = Array(line.utf8)
        guard start <= bytes.count else { return Completion(start: start, candidates: []) }
        let head = String(decoding: bytes[completion.start..<start], as: UTF8.self)
        let fitting = completion.candidates.filter { $0.hasPrefix(head) }
        return Completion(
            start: start, candidates: fitting.map { String($0.dropFirst(head.count)) })
    }

    /// Builds readline's array: the common prefix, then each candidate if there are several, then nil. Readline frees
    /// the array.
    private static func list(_ completion: Completion) -> Matches? {
        guard !completion.candidates.isEmpty else { return nil }
        var texts = [completion.commonPrefix]
        if completion.candidates.count > 1 { texts += completion.candidates }
        let size = (texts.count + 1) * MemoryLayout<UnsafeMutablePointer<CChar>?>.stride
        guard let memory = malloc(size) else { return nil }
        let matches = memory.bindMemory(
            to: UnsafeMutablePointer<CChar>?.self, capacity: texts.count + 1)
        for (index, text) in texts.enumerated() { (matches + index).initialize(to: strdup(text)) }
        (matches + texts.count).initialize(to: nil)
        return matches
    }
}

/// Prints the candidates as whole lines, for screen readers.
enum CandidateList {
    /// The first of `matches` is the common prefix; `count` candidates follow.
    static func show(_ matches: ReadlineCompletion.Matches?, _ count: Int) {
        var text = "\n"
        for index in 0..<max(0, count) {
            if let word = matches?[index + 1] { text += String(cString: word) + "\n" }
        }
        Screen.show(text)
        creadline_show_line_again()
    }
}
