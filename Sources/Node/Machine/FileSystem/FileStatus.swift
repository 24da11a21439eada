package import Simulation

/// The metadata of a file, as `stat` returns it.
package struct FileStatus: Sendable {
    package enum Kind: Sendable { case file, directory, link, device }
    package var kind: Kind
    /// The twelve permission bits.
    package var mode: UInt16
    /// The size in bytes. For a directory, this is the size of its list of names.
    package var size: Int
    /// The disk space used, rounded up to blocks of 4 KiB.
    package var diskKiB: Int
    package var modified: SimulatedInstant
    package var user: Int
    package var group: Int
    package var inode: UInt64
    package var links: Int

    package init(
        kind: Kind, mode: UInt16, size: Int, diskKiB: Int = 0, modified: SimulatedInstant,
        user: Int, group: Int, inode: UInt64, links: Int
    ) {
        self.kind = kind
        self.mode = mode
        self.size = size
        self.diskKiB = diskKiB
        self.modified = modified
        self.user = user
        self.group = group
        self.inode = inode
        self.links = links
    }
}

/// The Linux error (errno) of a failed file operation.
package enum FileError: Error, Hashable, Sendable {
    case notFound
    case exists
    case isDirectory
    case notDirectory
    case notEmpty
    case permissionDenied
    case readOnly
    case tooManyLinks
    case nameTooLong
    case busy
    case invalid
    case noSpace
    case inputOutput
    /// Not a real errno: Linux would block the call until the NFS server answers.
    case hardMountWouldHang

    /// `strerror`'s text.
    package var text: String {
        switch self {
        case .notFound: "No such file or directory"
        case .exists: "File exists"
        case .isDirectory: "Is a directory"
        case .notDirectory: "Not a directory"
        case .notEmpty: "Directory not empty"
        case .permissionDenied: "Permission denied"
        case .readOnly: "Read-only file system"
        case .tooManyLinks: "Too many levels of symbolic links"
        case .nameTooLong: "File name too long"
        case .busy: "Device or resource busy"
        case .invalid: "Invalid argument"
        case .noSpace: "No space left on device"
        case .inputOutput: "Input/output error"
        case .hardMountWouldHang:
            "the NFS server does not answer, and a real hard mount would hang until it does; waiting for it is not supported by Kubarium"
        }
    }
}
