import Foundation

/// A folder on the learner's machine, accessed so that no path can escape from it.
///
/// A path is resolved one component at a time, starting at the open folder. `..` and symbolic links
/// are rejected, even if a link is created during the operation.
package final class SafeFolder: Sendable {
    /// Absolute, without links.
    package let path: String
    private let descriptor: Int32
    /// The folders below it that cannot be reached, each with a slash at its end.
    private let excluded: [String]

    /// How many folders may lie between this one and a file.
    package static let depthMax = 16

    /// Opens the folder `path`, or returns nil if it is not readable. Kubarium's `ownFolders`
    /// cannot be accessed through this folder, even if they are created later.
    package init?(path: String, ownFolders: [String] = []) {
        guard let real = FilePlace.realPath(path) else { return nil }
        self.path = real
        let head = real == "/" ? real : real + "/"
        excluded = ownFolders.map(FilePlace.absolute).filter { $0.hasPrefix(head) }.map {
            $0.dropFirst(head.count) + "/"
        }
        descriptor = open(real, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        if descriptor < 0 { return nil }
    }

    deinit { close(descriptor) }

    /// Returns the place of `name`, such as `sub/dow.yaml`. `creating` creates missing parent folders.
    package func place(_ name: String, creating: Bool = false) throws(FileProblem) -> FilePlace {
        let parts = name.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard let leaf = parts.last, Self.isInside(name) else { throw .linkInTheWay }
        if isExcluded(name) { throw .ownFolder }
        var folder = fcntl(descriptor, F_DUPFD_CLOEXEC, 0)
        guard folder >= 0 else { throw .last }
        for part in parts.dropLast() {
            if creating { mkdirat(folder, part, 0o777) }
            let next = openat(folder, part, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
            let problem = FileProblem.last
            // The system reports a link in the place of a folder as "not a directory".
            let isLink = next < 0 && Self.kind(of: part, in: folder) == S_IFLNK
            close(folder)
            guard next >= 0 else { throw isLink ? .linkInTheWay : problem }
            folder = next
        }
        return FilePlace(folder: folder, name: leaf, path: "\(path)/\(name)")
    }

    private func isExcluded(_ name: String) -> Bool {
        excluded.contains(where: (name + "/").hasPrefix)
    }

    /// Creates a folder and any missing parent folders.
    package func makeFolder(_ name: String) throws(FileProblem) {
        _ = try place(name + "/-", creating: true)
    }

    /// Whether `name` is a folder, and not a link to one.
    package func isFolder(_ name: String) -> Bool {
        (try? place(name))?.status.map { $0.st_mode & S_IFMT == S_IFDIR } ?? false
    }

    /// A name below the folder.
    package struct Entry: Hashable, Sendable {
        package var name: String
        package var isFolder: Bool
        /// False if the name is not UTF-8. `name` then only resembles it, and leads to no file.
        package var hasTextName = true
    }

    /// Returns the first `limit` entries, parents first. Descends only into folders that `enters`
    /// accepts.
    package func entries(limit: Int, enters: (String) -> Bool) -> [Entry] {
        var found: [Entry] = []
        func collect(_ name: String, in parent: Int32, _ head: String, depth: Int) {
            let folder = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
            guard folder >= 0 else { return }
            guard let stream = fdopendir(folder) else { return _ = close(folder) }
            defer { closedir(stream) }
            for (name, isText) in Self.names(in: stream) where found.count < limit {
                guard isText else {
                    found.append(Entry(name: head + name, isFolder: false, hasTextName: false))
                    continue
                }
                guard let kind = Self.kind(of: name, in: folder) else { continue }
                found.append(Entry(name: head + name, isFolder: kind == S_IFDIR))
                if kind == S_IFDIR, depth < Self.depthMax, !isExcluded(head + name),
                    enters(head + name)
                {
                    collect(name, in: folder, head + name + "/", depth: depth + 1)
                }
            }
        }
        collect(".", in: descriptor, "", depth: 0)
        return found
    }

    private static func names(in stream: OpaquePointer) -> [(name: String, isText: Bool)] {
        var names: [(name: String, isText: Bool)] = []
        while let entry = readdir(stream) {
            let bytes = withUnsafeBytes(of: &entry.pointee.d_name) { Array($0.prefix { $0 != 0 }) }
            let text = String(validating: bytes, as: UTF8.self)
            names.append((text ?? String(decoding: bytes, as: UTF8.self), text != nil))
        }
        return names.filter { isPlain($0.name) && !$0.name.hasPrefix(FilePlace.draftPrefix) }
            .sorted { $0.name < $1.name }
    }

    /// Whether `name` stays inside a folder: true for `sub/dow.yaml`, false for `../x` and `/x`.
    package static func isInside(_ name: String) -> Bool {
        let parts = name.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        return parts.count <= depthMax + 1 && parts.allSatisfy(isPlain)
    }

    private static func isPlain(_ part: String) -> Bool {
        !part.isEmpty && part != "." && part != ".." && !part.utf8.contains(0)
    }

    private static func kind(of name: String, in folder: Int32) -> mode_t? {
        var status = stat()
        return fstatat(folder, name, &status, AT_SYMLINK_NOFOLLOW) == 0
            ? status.st_mode & S_IFMT : nil
    }
}
