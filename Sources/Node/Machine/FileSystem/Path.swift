import Encoding

/// Helpers for the components of a path.
package enum Path {
    /// The part after the last slash; `/` for the root.
    package static func name(_ path: String) -> String {
        FileSystem.components(path).last ?? (path.isEmpty ? "" : "/")
    }

    /// The part before the last slash; `.` if there is no slash.
    package static func parent(_ path: String) -> String {
        var bytes = Array(path.utf8)
        while bytes.count > 1, bytes.last == UInt8(ascii: "/") { bytes.removeLast() }
        guard let slash = bytes.lastIndex(of: UInt8(ascii: "/")) else { return "." }
        bytes.removeSubrange(slash...)
        while bytes.count > 1, bytes.last == UInt8(ascii: "/") { bytes.removeLast() }
        return bytes.isEmpty ? "/" : String(decoding: bytes, as: UTF8.self)
    }

    package static func join(_ directory: String, _ name: String) -> String {
        String(joining: [directory, directory.utf8.last == UInt8(ascii: "/") ? "" : "/", name])
    }
}
