import LabPrompt
import Encoding
import Foundation
import Labs
import Session
import Tutor
import UserFiles

/// A command's output file. It may replace only a file of the same `Kind`. The replaced file is moved to the trash.
///
/// A device or a pipe is written to directly.
struct OutputFile {
    /// What the file holds.
    enum Kind { case proof, cast, progress, page }

    let path: String
    let kind: Kind
    let texts: Texts

    /// How many bytes of a file are read to determine its kind.
    private static let headBytes = 4096

    /// - Throws: If the file cannot be made, or if writing would destroy a file of another kind.
    func checkPlace() throws(Failure) {
        if isStream { return }
        let head: [UInt8]?
        do {
            let place = try FilePlace(path: path)
            head = try place.head(Self.headBytes)
            guard access(RealFile(place.path).parent.path, W_OK) == 0 || access(path, W_OK) == 0
            else {
                throw FileProblem.denied()
            }
        } catch { throw Failure("\(path) cannot be written: \(error)", code: 1) }
        guard let head, !head.isEmpty, !isOfKind(TextFile.lossyText(head)) else { return }
        throw Failure(texts.holdsOtherContent(path))
    }

    /// What the file holds now; nil if it is missing, empty or a stream.
    var text: String? {
        guard !isStream, let file = try? FilePlace(path: path).read(), !file.contents.isEmpty else {
            return nil
        }
        return TextFile.lossyText(file.contents)
    }

    /// Writes `text`. `cause` names the command in the list of trashed files.
    ///
    /// - Throws: If a file of another kind is there, or if the file cannot be written.
    func write(_ text: String, cause: String) throws(Failure) {
        try checkPlace()
        do {
            // The file is private: a proof contains every typed line, and a progress file contains proofs.
            try FileKeeper.write(
                Array(text.utf8), toPath: path,
                mode: [.proof, .progress].contains(kind) ? 0o600 : nil, cause: cause)
        } catch { throw Failure("\(path) cannot be written: \(error)", code: 1) }
    }

    var isStream: Bool { RealFile(path).isStream }

    private func isOfKind(_ head: String) -> Bool {
        let head = head.drop(while: \.isWhitespace)
        func isJSON(with keys: [String]) -> Bool {
            head.hasPrefix("{") && keys.allSatisfy { head.contains("\"\($0)\"") }
        }
        return switch kind {
        case .proof: head.hasPrefix(RecordingText.magic) || head.hasPrefix(ConsoleTextFile.head)
        case .cast: isJSON(with: ["version", "width", "height"])
        case .page: head.contains(PageFile.mark)
        case .progress: isJSON(with: ["kubarium", "labs"])
        }
    }
}
