import Foundation
import Interaction
package import Labs

/// A question that a command asks outside a session. The command waits for the answer.
package enum Question {
    /// Whether the answer is yes; just Enter is `byDefault`. Asks again until it is yes or no.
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

    /// Reads byte by byte. `readLine` would keep the commands that were typed ahead in a buffer that the prompt never reads.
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
