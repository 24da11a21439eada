import Encoding
package import Machine
import Simulation

/// The Kubernetes package repositories that are configured on a host. Each minor version has its own repository.
///
/// ```
///   /etc/apt/sources.list.d/*.list ──apt-get update──▶ /var/lib/apt/lists ──▶ what can be installed
/// ```
/// A host without the folder `/var/lib/apt/lists` needs no repository, and has the packages of the newest minor
/// version.
package struct AptSources {
    /// The signing key as the repository serves it (`Release.key`), and after `gpg --dearmor`.
    package static let key = (
        armored:
            "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nS3ViYXJpdW0=\n-----END PGP PUBLIC KEY BLOCK-----\n",
        binary: "Kubarium"
    )
    package static let lists = "/var/lib/apt/lists"
    private static let listPrefix = "pkgs.k8s.io_v"

    private let files: FileSystem

    package init(_ files: FileSystem) { self.files = files }

    /// The minor versions, such as `1.36`, that the last update found; nil if the host needs no repository.
    var minors: [String]? {
        (try? files.list(Self.lists))?.filter { $0.hasPrefix(Self.listPrefix) }.map {
            String($0.dropFirst(Self.listPrefix.count))
        }
    }

    /// Adds the repository for `minor`, as the installation guide and `apt-get update` would.
    package func subscribe(to minor: String) throws(FileError) {
        let keyring = "/etc/apt/keyrings/kubernetes-apt-keyring.gpg"
        try files.put(keyring, Self.key.binary)
        try files.put(
            "/etc/apt/sources.list.d/kubernetes.list",
            "deb [signed-by=\(keyring)] https://pkgs.k8s.io/core:/stable:/v\(minor)/deb/ /\n")
        try files.put(list(of: minor), "")
    }

    private func list(of minor: String) -> String { "\(Self.lists)/\(Self.listPrefix)\(minor)" }

    /// Runs `apt-get update`, and returns its exit code. `known` lists the minor versions that exist.
    func update(known: [String], _ call: Call) async throws -> Int32 {
        for minor in minors ?? [] { try? files.remove(list(of: minor)) }
        try await call.print("Hit:1 http://archive.ubuntu.com/ubuntu noble InRelease")
        var problems: [String] = []
        for (index, source) in sources.enumerated() {
            guard
                let minor = source.url.firstMatch(
                    of: /pkgs\.k8s\.io\/core:\/stable:\/v([^\/]*)\/deb\/?$/
                )
                .map({ String($0.1) })
            else {
                call.simulation.gaps.note(.address(source.url))
                try await call.print("Ign:\(index + 2) \(source.url) (not simulated)")
                continue
            }
            try await call.print("Get:\(index + 2) \(source.url) InRelease")
            if !known.contains(minor) {
                problems.append(
                    "E: The repository for v\(minor) is not supported by Kubarium, which has v"
                        + known.joined(separator: " and v"))
            } else if !source.keyrings.contains(where: isKey) {
                problems += [
                    "W: GPG error: \(source.url) InRelease: The following signatures couldn't be verified "
                        + "because the public key is not available: NO_PUBKEY 234654DA9A296436",
                    "E: The repository '\(source.url) InRelease' is not signed.",
                ]
            } else {
                try call.replace(list(of: minor), with: [])
            }
        }
        try await call.print("Reading package lists... Done")
        return problems.isEmpty
            ? 0 : try await call.fail(problems.joined(separator: "\n"), status: 100)
    }

    /// The `deb` lines, each with the keyring files that apt searches for the repository's key.
    private var sources: [(url: String, keyrings: [String])] {
        func paths(in directory: String) -> [String] {
            ((try? files.list(directory)) ?? []).map { "\(directory)/\($0)" }
        }
        let lists =
            ["/etc/apt/sources.list"]
            + paths(in: "/etc/apt/sources.list.d").filter { $0.hasSuffix(".list") }
        return lists.flatMap { TextFile.lines(files.text($0) ?? "") }.compactMap { line in
            guard let found = line.firstMatch(of: /^\s*deb\s+(?:\[[^\]]*\]\s*)?(\S+)/) else {
                return nil
            }
            let named = line.firstMatch(of: /signed-by=([^\s\]]+)/).map { [String($0.1)] }
            return (String(found.1), named ?? paths(in: "/etc/apt/trusted.gpg.d"))
        }
    }

    /// Whether apt can read a key from `path`. An armored key works only if the file name ends in `.asc`.
    private func isKey(_ path: String) -> Bool {
        files.text(path) == (path.hasSuffix(".asc") ? Self.key.armored : Self.key.binary)
    }
}

/// `gpg --dearmor`, the only gpg command that installation guides need.
package struct DearmorProgram: Applet {
    package static let usage = "--dearmor [-o FILE] [FILE]"

    package init() {}

    package func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call.arguments, table: "dearmor,dearmour o,output= yes batch no-tty")
        guard options.has("dearmor") else {
            throw AppletFailure.unsupported("gpg without --dearmor")
        }
        let lines = TextFile.lines(try await call.text(of: options.operands.first ?? "-"))
        let body = lines.drop { !$0.isEmpty }.filter { !$0.hasPrefix("-") && !$0.hasPrefix("=") }
        guard lines.first?.hasPrefix("-----BEGIN PGP") == true,
            let bytes = Base64.decode(body.joined())
        else { throw AppletFailure("no valid OpenPGP data found.", status: 2) }
        if let path = options["o"] {
            try call.replace(path, with: bytes)
        } else {
            try await call.write(bytes)
        }
        return 0
    }
}
