package import Foundation

extension stat {
    /// When the file's content changed last.
    package var modified: timespec { st_mtim }

    /// When the content or anything else about the file changed last.
    package var changed: timespec { st_ctim }
}

/// Waits until the content of the open file is on the disk. On failure it returns false and sets `errno`.
package func flushContent(of descriptor: Int32) -> Bool { fdatasync(descriptor) == 0 }
