import Encoding

/// Commands, and what their output must show.
///
/// `$ COMMAND` is typed, and `> MORE` continues it. `= TEXT` must be a whole line of the output,
/// `! TEXT` must not occur, and `# TEXT` is a title. Any other line must be part of the output.
package struct SessionScript: Sendable {
    /// A line that belongs to no command.
    package struct Mistake: Error, Equatable {
        package let line: Int
    }

    private struct Step {
        let title: String
        var input: [String]
        var claims: [String] = []
    }

    private var steps: [Step] = []
    /// How many titles it has.
    package private(set) var titleCount = 0

    /// `preamble` receives a title's number, and returns a command to type after that title.
    package init(_ text: String, preamble: ((Int) -> String)? = nil) throws(Mistake) {
        var title = ""
        for (index, line) in TextFile.lines(text).enumerated() where !line.isEmpty {
            let mark = line.prefix(2)
            let rest = String(line.dropFirst(2))
            if mark == "# " {
                title = String(line)
                titleCount += 1
                if let preamble { steps.append(Step(title: title, input: [preamble(titleCount)])) }
            } else if mark == "$ " {
                steps.append(Step(title: title, input: [rest]))
            } else if steps.isEmpty {
                throw Mistake(line: index + 1)
            } else if mark == "> " {
                steps[steps.count - 1].input.append(rest)
            } else {
                steps[steps.count - 1].claims.append(String(line))
            }
        }
    }

    /// Types each command, and returns a description of each expectation that is not met.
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
