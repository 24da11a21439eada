import Foundation

/// Commands, and what their output must show.
///
/// `$ COMMAND` is typed, and `> MORE` continues it. Each other line must be part of the output; with `= `
/// before it a whole line of it, and with `! ` not in it. A line with `#` is a title.
package struct SessionScript {
    private var steps: [(title: String, input: [String], claims: [String])] = []
    /// How many titles it has.
    package private(set) var titleCount = 0

    /// Reads a file. `preamble` gives a command to type after each title, from its number.
    package init(path: String, preamble: ((Int) -> String)? = nil) throws {
        var title = ""
        for line in try String(contentsOfFile: path, encoding: .utf8).split(separator: "\n") {
            switch line.prefix(2) {
            case "# ":
                (title, titleCount) = (String(line), titleCount + 1)
                if let preamble { steps.append((title, [preamble(titleCount)], [])) }
            case "$ ": steps.append((title, [String(line.dropFirst(2))], []))
            case "> ": steps[steps.count - 1].input.append(String(line.dropFirst(2)))
            default: steps[steps.count - 1].claims.append(String(line))
            }
        }
    }

    /// Types each command, and describes the claims that do not hold.
    package func failures(typing type: ([String]) -> [String]) -> [String] {
        steps.flatMap { step in
            let text = "\n" + type(step.input).joined(separator: "\n") + "\n"
            return step.claims.filter { claim in
                claim.hasPrefix("! ")
                    ? text.contains(claim.dropFirst(2))
                    : !text.contains(claim.hasPrefix("= ") ? "\n\(claim.dropFirst(2))\n" : claim)
            }.map { "\(step.title)\n$ \(step.input[0])\nexpected: \($0)\(text)" }
        }
    }
}
