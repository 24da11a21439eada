import API
import Cluster
import Diagnosis
import Encoding
import Labs
import Machine
import Session
import Tutor

/// Searches for a password in the plain text that any reader of the proof can already see.
///
/// A match must not be adjacent to a letter or digit, so `same` is not found in `sesame`.
struct PasswordSearch {
    private let password: String

    /// - Precondition: `password` is not empty.
    init(_ password: String) { self.password = password }

    /// Whether the lab's lesson, solution or files contain the password.
    func isFound(in lab: Lab?) -> Bool {
        guard let lab = lab?.withOptionalSteps else { return false }
        let texts = lab.blocks.flatMap { block -> [String] in
            switch block {
            case .prose(let text): [text]
            case .step(let step):
                [step.instructions, step.task, step.solutionText] + step.hints.map(\.text)
                    + step.solution.flatMap(\.input)
            }
        }
        return (texts + [lab.introduction]).contains(where: isFound(inText:))
            || lab.files.values.contains(where: isFound(inBytes:))
    }

    func isFound(inInputOrOutputOf core: TutorCore) -> Bool {
        isFound(in: core.session.neededInput) || core.outputs.contains(where: isFound(inBytes:))
    }

    /// Whether the password is in a pod, ConfigMap or Secret.
    func isFound(in cluster: Cluster) -> Bool {
        let reader = ClusterReader(cluster)
        func values(of kind: Item.Kind) -> [String] {
            reader.items(kind).flatMap { Array(($0.value["data"]?.stringMap ?? [:]).values) }
        }
        return reader.items(.pod).contains { isFound(inText: JSONWriter.text($0.spec)) }
            || values(of: .configMap).contains(where: isFound(inText:))
            || values(of: .secret).compactMap { Base64.decode($0) }.contains(
                where: isFound(inBytes:))
    }

    /// Whether the password is in a typed line or a file of `entries`.
    func isFound(in entries: [InputLogEntry]) -> Bool {
        entries.contains { entry in
            switch entry.input {
            case .line(let line): isFound(inText: line)
            case .editor(let bytes?), .editorFile(_, let bytes), .file(_, let bytes?),
                .outside(_, .file(let bytes, _)):
                isFound(inBytes: bytes)
            default: false
            }
        }
    }

    private func isFound(inBytes bytes: [UInt8]) -> Bool {
        bytes.hasPart(password) && isFound(inText: String(decoding: bytes, as: UTF8.self))
    }

    private func isFound(inText text: String) -> Bool {
        func joins(_ character: Character?) -> Bool {
            character.map { $0.isASCII && ($0.isLetter || $0.isNumber) } ?? false
        }
        let parts = text.parts(between: password)
        return zip(parts, parts.dropFirst()).contains { !joins($0.last) && !joins($1.first) }
    }
}
