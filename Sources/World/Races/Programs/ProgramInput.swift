import API
import Encoding

/// The document that a learner's program reads in one run.
package struct ProgramInput: Sendable {
    let document: Value
    /// Whether the program has requested a later run. If so, its answer may change merely because time has passed.
    var isTimed = true

    /// One line of JSON.
    package var bytes: [UInt8] { JSONWriter.line(document) }

    /// The key of this input in a session's recording. The key includes the time only if `isTimed`
    /// is set, so that the retries of a failing run share one answer.
    package var question: [UInt8] {
        var document = document
        if !isTimed { document["time"] = nil }
        return JSONWriter.line(document)
    }
}
