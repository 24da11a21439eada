import Foundation
import Interaction
package import Labs

/// A question that a command asks outside a session. The command waits for the answer.
package enum Question {
    /// Asks until the answer is yes or no, and returns true for yes. An empty answer means `byDefault`.
    package static func isYes(_ text: String, _ texts: Texts, byDefault: Bool = true) -> Bool {
        while true {
            Screen.show(text)
            // The input has ended, so use the default.
            guard let line = line(from: STDIN_FILENO) else { return byDefault }
            if line.allSatisfy(\.isWhitespace) { return byDefault }
            if let answer = Bool(answer: line) { return answer }
            Screen.show(Texts.mark + texts.yesOrNo + "\n")
        }
    }

    /// Reads a line byte by byte. `readLine` would buffer any commands typed ahead, and the prompt would lose them.
    package static func line(from descriptor: Int32) -> String? {
        var line: [UInt8] = []
        var byte: UInt8 = 0
        while true {
            let count = read(descriptor, &byte, 1)
            if count < 0, errno == EINTR { continue }
            if count < 1, line.isEmpty { return nil }
            if count < 1 || "\r\n".utf8.contains(byte) {
                return String(decoding: line, as: UTF8.self)
            }
            line.append(byte)
        }
    }
}
