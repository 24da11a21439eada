import Encoding
import Foundation
import Labs
package import Linux
import Session
import Transcript
import Tutor
import UserFiles

/// Reads the text of a hand-in, and finds the proofs in it.
package enum HandInText {
    /// The largest file that is judged, in bytes.
    package static let mostBytes = Session.Defaults.proofBytes

    /// Why a file cannot be judged.
    package enum Refusal: Error, Hashable, Sendable {
        case unreadable, notRegular, empty, binary, notUTF8, tooDeep
        /// Only the file's name identifies the learner, and that name is not UTF-8.
        case nameNotUTF8
        /// The file is a web page or an email, and contains no complete proof.
        case pageOrMail
        /// The text contains a proof's first line with other text before it, as in a quoted email.
        case changedProof
        case archive(ZipArchive.Failure)
        case large(bytes: Int)
    }

    /// Reads a regular file of at most `limit` bytes. A link is not followed, and a pipe does not block.
    ///
    /// - Parameter path: A C string, since a file's name need not be UTF-8.
    static func bytes(at path: [CChar], limit: Int) throws(Refusal) -> [UInt8] {
        let descriptor = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK)
        guard descriptor >= 0 else { throw errno == ELOOP ? Refusal.notRegular : .unreadable }
        defer { close(descriptor) }
        var status = stat()
        guard fstat(descriptor, &status) == 0 else { throw .unreadable }
        guard status.st_mode & S_IFMT == S_IFREG else { throw .notRegular }
        do { return try LinuxComputer.read(descriptor: descriptor, limit: limit) } catch {
            throw error == .tooBig ? .large(bytes: Int(status.st_size)) : .unreadable
        }
    }

    /// Returns the hand-ins in a file: each of its proofs, or else its whole text.
    static func texts(in bytes: [UInt8], named name: String) throws(Refusal) -> [String] {
        if bytes.isEmpty { throw .empty }
        guard let text = TextFile.decode(bytes) else {
            throw bytes.contains(0) && !TextFile.hasUTF16Mark(bytes) ? Refusal.binary : .notUTF8
        }
        let proofs = proofs(in: text)
        if !proofs.isEmpty { return proofs }
        if [".html", ".htm", ".eml"].contains(where: name.lowercased().hasSuffix) {
            throw .pageOrMail
        }
        // Accept a proof, or a text with a shell prompt, even if it has binary bytes. For example,
        // etcdctl prints raw values.
        if RecordingText.isRecording(text) || text.hasPart("]$ ") { return [text] }
        if text.hasPart(RecordingText.magic) { throw .changedProof }
        if bytes.contains(0) { throw .binary }
        return [text]
    }

    /// Whether `bytes` come from a file written by `submit`, with text that the learner has added below the proof.
    static func hasAddedLines(_ bytes: [UInt8]) -> Bool {
        guard let text = TextFile.decode(bytes), let proof = proofs(in: text).last else {
            return false
        }
        // Allow the learner's text above the proof, but not a shell prompt. A prompt indicates a terminal log.
        let lines: [String] = TextFile.lines(text).map { String($0) }
        let top = lines.prefix(while: { Prompt.split($0) == nil })
        guard top.contains(where: { RecordingText.begins(Array($0.utf8)) }) else { return false }
        func lastLine(of whole: String) -> String? {
            TextFile.lines(whole).map { String($0) }.last(where: { !$0.trimmed.isEmpty })
        }
        return lastLine(of: text) != lastLine(of: proof)
    }

    /// Returns the last proof in `text` without the text around it, or `text` if it has no proof.
    package static func extract(from text: String) -> String { proofs(in: text).last ?? text }

    /// Returns each distinct proof in `text`, from its first line to its `end` line and the
    /// optional `learner` line.
    ///
    /// Returns an empty list if more commands follow the last proof. The learner has then printed a
    /// proof with `save -` and kept working, so the whole text must be judged.
    private static func proofs(in text: String) -> [String] {
        var rest = TextFile.lines(text).map { String($0) }[...]
        var proofs: [String] = []
        while let first = rest.firstIndex(where: RecordingText.isRecording),
            let end = rest[first...].firstIndex(where: {
                $0.hasPrefix("end ") || $0.trimmed == "end"
            })
        {
            let name = rest[(end + 1)...].prefix(1).filter { $0.hasPrefix("learner ") }
            let proof = (Array(rest[first...end]) + name).map { $0 + "\n" }.joined()
            if !proofs.contains(proof) { proofs.append(proof) }
            rest = rest[(end + 1)...]
        }
        if proofs.isEmpty { return [] }
        let laterCommands = rest.compactMap { Prompt.split($0)?.command.trimmed }
        return laterCommands.allSatisfy { $0.isEmpty || $0 == "exit" } ? proofs : []
    }
}
