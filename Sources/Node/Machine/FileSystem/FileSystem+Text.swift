import Encoding

/// Shorthands for the configuration files of a host.
extension FileSystem {
    /// The text of a file, read as UTF-8; nil if it cannot be read.
    package func text(_ path: String) -> String? {
        (try? read(path)).map(TextFile.lossyText)
    }

    /// Writes `text`, and creates the directories above it.
    package func put(_ path: String, _ text: String, mode: UInt16 = 0o644) throws(FileError) {
        let directory = Self.join(Array(Self.components(path).dropLast()))
        if !exists(directory) { try makeDirectory(directory, withParents: true) }
        try write(path, Array(text.utf8), mode: mode)
    }

    /// The relative paths of everything below `directory`, parents first. Links are not followed.
    package func descendants(of directory: String) -> [String] {
        var found = [String]()
        var pending = Array(((try? list(directory)) ?? []).reversed())
        while let name = pending.popLast() {
            found.append(name)
            let path = Path.join(directory, name)
            if (try? linkStat(path))?.kind == .directory {
                pending += ((try? list(path)) ?? []).reversed().map { "\(name)/\($0)" }
            }
        }
        return found
    }

    /// Whether `path` leads to a directory.
    package func isDirectory(_ path: String) -> Bool { (try? stat(path))?.kind == .directory }

    /// Creates an executable file in `directory` for each built-in program in `names`.
    package func install(_ names: [String], in directory: String) throws(FileError) {
        try makeDirectory(directory, withParents: true)
        for name in names {
            try write("\(directory)/\(name)", Array("#!program \(name)\n".utf8), mode: 0o755)
        }
    }
}
