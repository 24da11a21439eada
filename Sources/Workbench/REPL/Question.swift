import Foundation

/// A question to the learner, answered with a line.
package enum Question {
    /// Whether the answer is yes; just Enter is `byDefault`. Asks again until it is yes or no.
    package static func isYes(_ text: String, byDefault: Bool = true) -> Bool {
        while true {
            Screen.show(text)
            // Nobody is there any more: what is kept stays as it is.
            guard let line = readLine(strippingNewline: true) else { return byDefault }
            if line.allSatisfy(\.isWhitespace) { return byDefault }
            if let answer = answer(line) { return answer }
        }
    }

    static func answer(_ line: String) -> Bool? {
        switch line.lowercased().filter({ !$0.isWhitespace }) {
        case "", "y", "yes", "是", "好": true
        case "n", "no", "否", "不": false
        default: nil
        }
    }
}
