import API
import Encoding
import Phrases

/// The output and the exit code of one run of a learner's program.
package struct ProgramAnswer: Hashable, Sendable, Codable {
    /// Why a run was stopped, or could not start. Recorded sessions contain the raw values.
    package enum Failure: String, Sendable, Codable {
        case tookTooLong, printedTooMuch
        /// The learner has pressed Ctrl-C during a long run.
        case interrupted
        /// The program's file does not exist.
        case missing
        /// The file is not an executable binary, and has no `#!` line that names an interpreter.
        case notExecutable
        /// The program is on the learner's computer, and `--allow-program` does not name it.
        case notAllowed
        /// The session has no room to record another answer.
        case sessionIsFull
    }

    /// How many seconds one run may take.
    package static let timeLimit = 5
    /// How many bytes one run may print to each of its two streams.
    package static let outputLimit = 1 << 20
    /// Only this many bytes at the end of the error output are kept.
    private static let errorsLimit = 2000

    package var output = ""
    /// The last part of the program's error output.
    package var errors = ""
    package var exitCode: Int32 = 0
    package var failure: Failure?

    /// The answer of a run that has ended by itself.
    package init(output: [UInt8], errors: [UInt8] = [], exitCode: Int32 = 0) {
        self.output = String(decoding: output, as: UTF8.self)
        self.errors = String(decoding: errors.suffix(Self.errorsLimit), as: UTF8.self)
        self.exitCode = exitCode
    }

    /// The answer of a run that was stopped, or has not begun.
    package init(_ failure: Failure, errors: [UInt8] = []) {
        self.init(output: [], errors: errors)
        self.failure = failure
    }

    /// Whether the program declares that it keeps running, and prints one line for each input line.
    package var staysAlive: Bool { (try? JSONParser.parse(output))["staysAlive"].bool == true }

    /// The last lines of the error output, without control characters.
    package var errorLines: [String] {
        errors.split(whereSeparator: \.isNewline).suffix(8).map {
            Phrase(String($0)).text(in: .english)
        }
    }
}
