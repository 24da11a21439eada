/// The files of a chart or a repository, transferred as a `.tar.gz` with one top-level directory.
package struct FileBundle: Sendable {
    /// Contents by relative path.
    package var files: [String: [UInt8]] = [:]

    /// A bundle of text files.
    package init(_ texts: [String: String] = [:]) { files = texts.mapValues { Array($0.utf8) } }

    /// Unpacks up to 20 MB; nil if `packed` is not such an archive.
    package init?(packed: [UInt8]) {
        guard let bytes = try? Gzip.expand(packed, limit: 20 << 20) else { return nil }
        for member in TarArchive.read(bytes).archive.members where member.kind == .file {
            let parts = member.name.split(separator: "/").dropFirst()
            if !parts.isEmpty, !parts.contains("..") {
                files[parts.joined(separator: "/")] = member.content
            }
        }
    }

    /// The files in the order of their paths.
    package var sorted: [(path: String, bytes: [UInt8])] {
        files.sorted { $0.key < $1.key }.map { ($0, $1) }
    }

    /// The files below `directory`, relative to it.
    package func below(_ directory: String) -> FileBundle {
        var inner = FileBundle()
        for (path, bytes) in files where path.hasPrefix(directory + "/") {
            inner.files[String(path.dropFirst(directory.count + 1))] = bytes
        }
        return inner
    }

    /// Packs the files into an archive whose top-level directory is `directory`.
    package func packed(as directory: String) -> [UInt8] {
        Gzip.compress(
            TarArchive(
                members: sorted.map {
                    .init(
                        name: "\(directory)/\($0)", kind: .file, content: $1, mode: 0o644,
                        modifiedSeconds: 0)
                }
            ).bytes)
    }
}
