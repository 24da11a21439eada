import Foundation
import Platform

/// What the system says about a regular file without reading it. A file with the same version has
/// the same content, if the version was `isSettled` before the content was read.
package struct FileVersion: Hashable, Sendable {
    private let inode: UInt
    private let size: Int
    /// When the content, and when anything about the file, changed last. Unit: nanoseconds since 1970.
    private let modified: Int
    private let changed: Int

    private static let second = 1_000_000_000

    fileprivate init(_ status: stat) {
        inode = UInt(status.st_ino)
        size = status.st_size
        modified = Self.nanoseconds(status.modified)
        changed = Self.nanoseconds(status.changed)
    }

    /// Whether the next write will change the file's timestamps. Right after a write it may not,
    /// because file timestamps are coarse: FAT has a resolution of two seconds.
    package var isSettled: Bool {
        var now = timespec()
        clock_gettime(CLOCK_REALTIME, &now)
        let tick = changed % Self.second == 0 ? 2 * Self.second : Self.second / 20
        // Use the absolute difference, because a file's timestamp may be in the future.
        return (Self.nanoseconds(now) &- changed).magnitude > tick
    }

    private static func nanoseconds(_ time: timespec) -> Int {
        time.tv_sec &* second &+ time.tv_nsec
    }
}

extension FilePlace {
    /// Nil unless a regular file is there.
    package var version: FileVersion? {
        status.flatMap { $0.st_mode & S_IFMT == S_IFREG ? FileVersion($0) : nil }
    }
}
