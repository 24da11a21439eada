/// Recognizes the files that installers, editors and file managers leave beside a lab's files.
///
/// They are no part of the lab. Otherwise they would reach the learner's home, and give the lab
/// another version in each installation.
enum StrayFiles {
    /// Python's compiled modules, and the folder data of macOS and Windows.
    private static let names: Set<Substring> = [
        "__pycache__", "__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini",
    ]
    /// The file attributes of macOS, and the locks of Emacs.
    private static let prefixes = ["._", ".#"]
    /// Editors' backups and swap files, compiled Python, the download marks of Windows in WSL, and
    /// what dpkg and rpm keep during an upgrade.
    private static let suffixes = [
        "~", ".swp", ".swo", ".kate-swp", ".pyc", ":Zone.Identifier", ".dpkg-new", ".dpkg-old",
        ".dpkg-tmp", ".rpmnew", ".rpmsave",
    ]
    /// The endings that editors, `patch` and merges give a copy. An author may also choose them.
    private static let copySuffixes = [".bak", ".orig", ".rej", ".save"]

    /// Whether `path` is such a file, or lies in such a folder.
    static func includes(_ path: String) -> Bool {
        path.split(separator: "/").contains { name in
            names.contains(name) || prefixes.contains(where: name.hasPrefix)
                || suffixes.contains(where: name.hasSuffix)
                || name.hasPrefix("#") && name.hasSuffix("#")
        }
    }

    /// Returns `paths` without the copies of other paths, such as `pod.yaml.bak` beside `pod.yaml`.
    static func withoutCopies(_ paths: [String]) -> [String] {
        let all = Set(paths)
        return paths.filter { path in
            !copySuffixes.contains {
                path.hasSuffix($0) && all.contains(String(path.dropLast($0.count)))
            }
        }
    }
}
