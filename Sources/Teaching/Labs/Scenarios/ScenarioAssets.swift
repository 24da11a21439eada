import API
import CStandard
import Encoding
import Session

/// The files that are copied to a Killercoda scenario's hosts: the files listed in
/// `details.assets`, and the files that Killercoda itself provides.
struct ScenarioAssets {
    private(set) var all = [
        PageScripts.Asset(
            host: 0, path: "/etc/killercoda/host", contents: Array("http://172.30.1.2:PORT\n".utf8))
    ]

    /// The assets that `index.json` lists but that do not exist.
    private(set) var missing: [String] = []

    /// The largest total size of all assets.
    private static let mostBytes = 64 << 20

    /// Reads the files that `assets` lists. `head` is the scenario's folder inside `folder`, with a
    /// trailing slash.
    init(_ assets: Value?, below head: String, in folder: LabFolder) throws(LabError) {
        guard let hosts = assets?.object else { return }
        let index = folder.path(of: head + "index.json")
        let names = folder.files(below: head + "assets")
        var size = 0
        for (host, entries) in hosts {
            guard let number = Int(host.trimmingPrefix("host")), number > 0 else {
                throw LabError("\(index): assets go to host01 or host02, and not to \(host)")
            }
            for entry in entries.array ?? [] {
                let pattern = entry.text("file").split(separator: "/").filter { $0 != "." }
                let matching = StrayFiles.withoutCopies(
                    names.filter { Self.matches(pattern[...], $0.split(separator: "/")[...]) })
                var found = matching.map { (name: $0, path: head + "assets/" + $0) }
                if found.isEmpty, case let name = pattern.joined(separator: "/"),
                    !name.contains("*")
                {
                    // Also look next to `index.json`, because some authors give a path relative to
                    // that file instead of `assets/`.
                    if !pattern.contains(".."), folder.has(head + name) {
                        let inside = StrayFiles.withoutCopies(folder.files(below: head + name))
                        found =
                            inside.isEmpty
                            ? [(name, head + name)] : inside.map { ($0, head + name + "/" + $0) }
                    } else {
                        missing.append(entry.text("file"))
                    }
                }
                for (name, path) in found {
                    let contents = try folder.bytes(path)
                    size += contents.count
                    guard size <= Self.mostBytes else {
                        throw LabError("\(index): the assets may have \(Self.mostBytes >> 20) MiB")
                    }
                    all.append(
                        PageScripts.Asset(
                            host: number - 1, path: Self.folder(entry.text("target")) + "/" + name,
                            contents: contents,
                            isExecutable: Self.isExecutable(entry.text("chmod"))))
                }
            }
        }
    }

    private static func folder(_ target: String) -> String {
        let path =
            target.hasPrefix("/") ? target : Workspace.path(of: String(target.trimmingPrefix("~")))
        return path.split(separator: "/").map { "/" + $0 }.joined()
    }

    /// Whether the owner may run a file after `chmod MODE`.
    private static func isExecutable(_ mode: String) -> Bool {
        Int(mode, radix: 8).map { $0 & 0o100 != 0 } ?? (mode.contains("x") && !mode.contains("-"))
    }

    /// Matches a path against a glob. `*` matches within one folder, `**` across folders, and a
    /// folder's name matches its contents.
    private static func matches(_ pattern: ArraySlice<Substring>, _ path: ArraySlice<Substring>)
        -> Bool
    {
        var reached: Set = [path.startIndex]
        for part in pattern {
            reached =
                part == "**"
                ? Set(reached.min().map { Array($0...path.endIndex) } ?? [])
                : Set(
                    reached.filter {
                        $0 < path.endIndex && fnmatch(String(part), String(path[$0]), 0) == 0
                    }.map { $0 + 1 })
        }
        return pattern.last?.contains("*") == false
            ? !reached.isEmpty : reached.contains(path.endIndex)
    }
}
