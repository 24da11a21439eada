import API
import Encoding

/// The local side of `kubectl cp`: packs files into an archive, and unpacks archives.
struct LocalArchive {
    private let environment: KubectlEnvironment
    /// The default mode of a file. Source: Go's mode for new files under a umask of 022.
    private static let fileMode: UInt16 = 0o644

    init(_ environment: KubectlEnvironment) { self.environment = environment }

    // MARK: - Reading

    /// Packs the file or directory at `path` under the name `name`.
    ///
    /// Only empty directories get an entry: tar creates the directories that contain files.
    func read(_ path: String, as name: String) throws(KubectlError) -> TarArchive {
        var archive = TarArchive()
        do { try add(path, as: name, to: &archive) } catch {
            throw .message("open \(path): \(error)")
        }
        return archive
    }

    private func add(
        _ path: String, as name: String, to archive: inout TarArchive
    ) throws(KubectlFileError) {
        let files = environment.files
        let absolute = environment.absolute(path)
        let status = try files.status(absolute)
        var member = TarArchive.Member(
            name: name, kind: .file, mode: status.mode, modifiedSeconds: status.modifiedSeconds)
        switch status.kind {
        case .file: member.content = try files.read(absolute)
        case .link(let target): member.kind = .link(target: target)
        case .directory:
            let entries = try files.list(absolute).sorted()
            for entry in entries {
                try add(
                    FilePath.join(path, entry), as: FilePath.join(name, entry), to: &archive)
            }
            guard entries.isEmpty else { return }
            member.kind = .directory
            member.name = name + "/"
        }
        archive.members.append(member)
    }

    // MARK: - Writing

    /// Extracts the files of `archive`, which were at `source` in the container, to `destination`.
    ///
    /// Links and paths outside `destination` are skipped, because the container is not trusted.
    /// `hint` tells the user how to copy links anyway.
    func write(
        _ archive: TarArchive, from source: String, to destination: String, hint: String,
        warn: (String) async throws(KubectlError) -> Void
    ) async throws(KubectlError) {
        let prefix = FilePath.relative(FilePath.clean(source))
        var hint: String? = hint
        for member in archive.members {
            guard member.name.hasPrefix(prefix) else { throw .message("tar contents corrupted") }
            let path = FilePath.join(destination, String(member.name.dropFirst(prefix.count)))
            guard FilePath.isInside(path, destination) else {
                try await warn(
                    "warning: file \(GoText.quoted(path)) is outside target destination, skipping\n"
                )
                continue
            }
            if case .link(let target) = member.kind {
                let advice = hint.map { " (consider using \"\($0)\")" } ?? ""
                hint = nil
                try await warn(
                    "warning: skipping symlink: \(GoText.quoted(path)) -> \(GoText.quoted(target))"
                        + "\(advice)\n")
                continue
            }
            do { try lay(member, at: path) } catch { throw .message("open \(path): \(error)") }
        }
    }

    private func lay(_ member: TarArchive.Member, at path: String) throws(KubectlFileError) {
        let absolute = environment.absolute(path)
        if member.kind == .directory { return try environment.files.makeDirectory(absolute) }
        try environment.files.makeDirectory(FilePath.parent(absolute))
        try environment.files.write(member.content, to: absolute, mode: Self.fileMode)
    }
}

/// Paths as Go's package `path` treats them.
enum FilePath {
    /// The shortest equivalent path: `a/./b/../c/` becomes `a/c`.
    static func clean(_ path: String) -> String {
        let isAbsolute = path.hasPrefix("/")
        var parts: [Substring] = []
        for part in path.split(separator: "/") where part != "." {
            if part == "..", let last = parts.last, last != ".." {
                parts.removeLast()
            } else if part != ".." || !isAbsolute {
                parts.append(part)
            }
        }
        let joined = parts.joined(separator: "/")
        return isAbsolute ? "/" + joined : joined.isEmpty ? "." : joined
    }

    static func join(_ folder: String, _ name: String) -> String { clean(folder + "/" + name) }

    /// The last component of a path.
    static func last(_ path: String) -> String {
        path.split(separator: "/").last.map(String.init) ?? path
    }

    /// The directory that contains a clean path.
    static func parent(_ path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    /// Whether a clean path leads to `folder` or below it.
    static func isInside(_ path: String, _ folder: String) -> Bool {
        if folder == "." { return path != ".." && !path.hasPrefix("../") && !path.hasPrefix("/") }
        return path == folder || path.hasPrefix(folder == "/" ? "/" : folder + "/")
    }

    /// A clean path as tar stores it: without a leading `/` or `../`.
    static func relative(_ path: String) -> String {
        var rest = path.drop { $0 == "/" }
        while rest.hasPrefix("../") { rest = rest.dropFirst(3) }
        return rest == "." || rest == ".." ? "" : String(rest)
    }
}
