import Encoding

/// A change that the learner has made to a file, in an editor or in the workspace.
package struct FileEdit: Sendable {
    let old: [UInt8]
    let new: [UInt8]

    package init(from old: [UInt8], to new: [UInt8]) {
        self.old = old
        self.new = new
    }

    /// The lines that the learner wrote. The file's other lines may come from the cluster.
    package var writtenText: String {
        func lines(_ bytes: [UInt8]) -> [String] {
            bytes.split { $0 == 10 || $0 == 13 }.map { String(decoding: $0, as: UTF8.self).trimmed }
        }
        let kept = Set(lines(old))
        return lines(new).filter { !kept.contains($0) }.joined(separator: "\n")
    }
}
