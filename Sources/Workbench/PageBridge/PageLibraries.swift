import Foundation

/// The scripts and styles that the page takes from Debian's packages, besides xterm.js.
package struct PageLibraries {
    /// A library that is not installed.
    package struct Missing: Error, CustomStringConvertible {
        package let description: String
    }

    /// Maps the file name that the page requests to the file's path in a library folder.
    /// `Scripts/package/libraries.sh` copies the same files.
    package static let markdown = ["marked.js": "marked/marked.min.js"]
    package static let editor = [
        "codemirror.js": "codemirror/lib/codemirror.js",
        "codemirror.css": "codemirror/lib/codemirror.css",
        "codemirror-yaml.js": "codemirror/mode/yaml/yaml.js",
    ]

    private let folders: [String]

    /// Looks beside the labs in `home`, beside the installed `program`, and in Debian's packages.
    package init(home: String, program: String) {
        let programs = URL(fileURLWithPath: program).deletingLastPathComponent().path
        folders = [
            home + "/javascript", programs + "/../share/kubarium/javascript",
            "/usr/share/javascript",
        ]
    }

    /// The texts of `files`, by their names.
    package func read(_ files: [String: String]) throws(Missing) -> [String: String] {
        var texts: [String: String] = [:]
        for (name, path) in files.sorted(by: { $0.key < $1.key }) {
            texts[name] =
                folders.lazy.compactMap {
                    try? String(contentsOfFile: "\($0)/\(path)", encoding: .utf8)
                }.first
            guard texts[name] == nil else { continue }
            let library = path.prefix { $0 != "/" }
            throw Missing(
                description: "the page needs \(library): sudo apt-get install libjs-\(library)")
        }
        return texts
    }
}
