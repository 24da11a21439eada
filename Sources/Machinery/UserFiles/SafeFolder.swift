/// A folder on the learner's machine, accessed so that no path can escape from it.
///
/// A path is resolved one component at a time, starting at the open folder. `..` and symbolic links
/// are rejected, even if a link is created during the operation.
package struct SafeFolder: Sendable {
    /// Absolute, without links.
    package var path: String { root.path }
    private let root: OpenFolder
    /// The subfolders that must not be accessed, each with a trailing slash.
    private let excluded: [String]

    /// The maximum number of folders between this folder and a file.
    package static let depthMax = 16

    /// Opens the folder `path`, or returns nil if it is not readable. Kubarium's `ownFolders`
    /// cannot be accessed through this folder, even if they are created later.
    package init?(path: String, ownFolders: [String] = []) {
        try? self.init(opening: path, ownFolders: ownFolders)
    }

    init(opening path: String, ownFolders: [String] = []) throws(FileProblem) {
        let real = try ThisComputer.current.realPath(of: path)
        let head = real == "/" ? real : real + "/"
        excluded = ownFolders.map { RealFile($0).absolutePath }.filter { $0.hasPrefix(head) }.map {
            $0.dropFirst(head.count) + "/"
        }
        root = try OpenFolder(RealFile(real))
    }

    /// Returns the place of `name`, such as `sub/dow.yaml`. `creating` creates missing parent folders.
    package func place(_ name: String, creating: Bool = false) throws(FileProblem) -> FilePlace {
        let parts = name.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard let leaf = parts.last, Self.isInside(name) else { throw .linkInTheWay }
        if isExcluded(name) { throw .ownFolder }
        var folder = root
        for part in parts.dropLast() {
            let next = RealFile(part, in: folder)
            if creating { try? ThisComputer.current.make(folder: next, mode: 0o777) }
            do { folder = try OpenFolder(next) } catch {
                // If a path has a link where a folder is expected, Linux reports "not a directory".
                throw next.status?.kind == .link ? .linkInTheWay : error
            }
        }
        return FilePlace(leaf, in: folder)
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
        (try? place(name))?.file.isFolder ?? false
    }

    /// A name below the folder.
    package struct Entry: Hashable, Sendable {
        package var name: String
        package var isFolder: Bool
        /// False if the name is not UTF-8. `name` is then only an approximation, and cannot be used to open the file.
        package var hasTextName = true
    }

    /// Returns the first `limit` entries, parents first. Descends only into folders that `enters`
    /// accepts.
    package func entries(limit: Int, enters: (String) -> Bool) -> [Entry] {
        var found: [Entry] = []
        func collect(_ file: RealFile, _ head: String, depth: Int) {
            guard let folder = try? OpenFolder(file) else { return }
            for (name, isText) in Self.names(in: folder) where found.count < limit {
                guard isText else {
                    found.append(Entry(name: head + name, isFolder: false, hasTextName: false))
                    continue
                }
                let inner = RealFile(name, in: folder)
                guard let kind = inner.status?.kind else { continue }
                found.append(Entry(name: head + name, isFolder: kind == .folder))
                if kind == .folder, depth < Self.depthMax, !isExcluded(head + name),
                    enters(head + name)
                {
                    collect(inner, head + name + "/", depth: depth + 1)
                }
            }
        }
        collect(RealFile(".", in: root), "", depth: 0)
        return found
    }

    private static func names(in folder: OpenFolder) -> [(name: String, isText: Bool)] {
        let names = ((try? ThisComputer.current.names(in: RealFile(".", in: folder))) ?? []).map {
            (
                name: String(decoding: $0, as: UTF8.self),
                isText: String(validating: $0, as: UTF8.self) != nil
            )
        }
        return names.filter { isPlain($0.name) && !$0.name.hasPrefix(RealFile.draftPrefix) }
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
}
