import Labs
import Phrases
import Session
import Simulation
import Tutor

/// Shortens the output of `vi`. The simulated `vi` prints the whole file after saving. This type
/// replaces that output with one line that counts the added and removed lines.
final class SavedFileEcho: Sendable {
    private let next = Locked<(saved: [UInt8], shown: [LabSession.Shown])?>(nil)

    /// Changes are counted only in files with at most this many lines. A longer file is printed in
    /// full, because the comparison would take too long.
    private static let maxLines = 3000

    /// Records that the editor has changed the file `name` from `old` to `saved`. Call this method
    /// before `vi` prints the file.
    func note(_ name: String, from old: [UInt8], to saved: [UInt8], _ texts: Texts) {
        let shown = Self.replacement(name, from: old, to: saved, texts)
        next.withLock { $0 = saved.isEmpty ? nil : shown.map { (saved, $0) } }
    }

    /// Returns the summary of the changes if `output` is the file that was just saved. Any other
    /// output is returned unchanged.
    func shown(_ output: [UInt8]) -> [LabSession.Shown] {
        next.withLock { next in
            guard let file = next, file.saved == output else { return [.output(output)] }
            next = nil
            return file.shown
        }
    }

    /// Returns the summary that replaces the printed file; nil if the whole file must be shown.
    private static func replacement(
        _ name: String, from old: [UInt8], to saved: [UInt8], _ texts: Texts
    ) -> [LabSession.Shown]? {
        if old == saved { return [] }
        let oldLines = old.split(separator: 10, omittingEmptySubsequences: false)
        let newLines = saved.split(separator: 10, omittingEmptySubsequences: false)
        guard max(oldLines.count, newLines.count) <= maxLines else { return nil }
        let edit = newLines.difference(from: oldLines)
        let summary = texts.savedFile(
            name, new: edit.insertions.count, removed: edit.removals.count)
        return [.own(OwnLines.marked([summary]))]
    }
}

extension Texts {
    fileprivate func savedFile(_ name: String, new: Int, removed: Int) -> String {
        let name = name.withoutControlCharacters
        return Phrase(
            "\(name): \(counted(new, "line")) added, \(removed) removed",
            "\(name)：新增 \(new) 行，删除 \(removed) 行")[language]
    }
}
