import Labs
import Session
import Simulation

/// Shortens what `vi` prints after it has saved a long file: only the new lines are shown.
///
/// A stamp names exactly these lines, so a copied screen can still be replayed.
final class SavedFileEcho: Sendable {
    private let next = Locked<(saved: [UInt8], changed: [UInt8], note: String)?>(nil)

    /// A file with more lines than this is shortened.
    private static let mostLines = 24

    /// The learner's editor has changed the file `name` from `old` to `saved`.
    func note(_ name: String, from old: [UInt8], to saved: [UInt8]?, _ texts: Texts) {
        next.withLock { $0 = nil }
        guard let saved else { return }
        let lines = Stamp.Edit.lines(of: saved)
        guard lines.count > Self.mostLines, let edit = Stamp.Edit.difference(from: old, to: saved)
        else { return }
        var changed: [[UInt8]] = []
        for case .insert(_, let line, _) in edit.insertions { changed.append(line + [10]) }
        guard changed.count < lines.count / 2 else { return }
        let note = texts.savedFile(name, new: changed.count, removed: edit.removals.count)
        next.withLock { $0 = (saved, changed.flatMap(\.self), note) }
    }

    /// What the screen shows of a program's `output`.
    func shown(_ output: [UInt8]) -> [LabSession.Shown] {
        next.withLock { next in
            guard let file = next, file.saved == output else { return [.output(output)] }
            next = nil
            return [.output(file.changed), .own(OwnLines.marked([file.note]))]
        }
    }
}

extension Texts {
    fileprivate func savedFile(_ name: String, new: Int, removed: Int) -> String {
        let name = name.withoutControlCharacters
        return pick(
            "\(name): \(counted(new, "line")) added, \(removed) removed",
            "\(name)：新增 \(new) 行，删除 \(removed) 行")
    }
}
