/// Recognizes the files that installers, editors and file managers leave beside a lab's files.
///
/// Kubarium ignores these files. Otherwise they would be copied to the learner's home folder, and
/// the lab's version would differ between installations.
package enum StrayFiles {
    /// The names of Python's bytecode cache, and of the folder metadata that macOS and Windows write.
    private static let names: Set<Substring> = [
        "__pycache__", "__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini",
    ]
    /// The prefixes of macOS attribute files and of Emacs lock files.
    private static let prefixes = ["._", ".#"]
    /// The suffixes of editors' backup and swap files, compiled Python files, Windows download
    /// markers (seen in WSL), and the files that dpkg and rpm keep during an upgrade.
    private static let suffixes = [
        "~", ".swp", ".swo", ".kate-swp", ".pyc", ":Zone.Identifier", ".dpkg-new", ".dpkg-old",
        ".dpkg-tmp", ".rpmnew", ".rpmsave",
    ]
    /// The suffixes of backup copies. An author may also use these suffixes for a lab's real files.
    private static let copySuffixes = [".bak", ".orig", ".rej", ".save"]

    /// Whether `path` is a stray file, or is inside a stray folder.
    package static func includes(_ path: String) -> Bool {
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
