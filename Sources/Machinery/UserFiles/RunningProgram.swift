/// A real program that reads inputs and prints answers. It ends when this object is dropped.
package protocol RunningProgram: AnyObject {
    /// Writes `input`, and waits for the answer. The program keeps running only if the reply's ending is `answered`.
    ///
    /// - Parameters:
    ///   - isLast: Whether to close the program's input, and wait for its end. Otherwise one line is the answer.
    ///   - outputLimit: How many bytes the program may print to each of its two streams.
    ///   - isInterrupted: Returns whether Ctrl-C has been pressed.
    func ask(
        _ input: [UInt8], isLast: Bool, seconds: Int, outputLimit: Int, isInterrupted: () -> Bool
    ) -> ProgramReply
}

/// What a `RunningProgram` has printed for one input.
package struct ProgramReply {
    /// How the wait for an answer has ended.
    package enum Ending: Equatable {
        /// The program has printed a line, and goes on running.
        case answered
        /// The exit code as a shell reports it: 126 or 127 if the program cannot start, and 128 + N after the signal N.
        case exited(Int32)
        case timedOut
        case printedTooMuch
        case interrupted
    }

    package var output: [UInt8] = []
    package var errors: [UInt8] = []
    package var ending: Ending

    package init(_ ending: Ending, output: [UInt8] = [], errors: [UInt8] = []) {
        self.ending = ending
        self.output = output
        self.errors = errors
    }
}
