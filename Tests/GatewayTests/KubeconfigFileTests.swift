import API
import Foundation
import PKI
import Simulation
import TestSupport
import Testing

@testable import Gateway

/// Tests `serve --kubeconfig FILE` with a file that also has other clusters.
@Suite("A kubeconfig that serve adds to", .contained)
struct KubeconfigFileTests {
    private let folder: URL
    private var path: String { folder.appendingPathComponent("config").path }
    private var file: KubeconfigFile { KubeconfigFile(path: path) }

    init() throws {
        folder = FileManager.default.temporaryDirectory
            .appendingPathComponent("kubeconfig-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    }

    private func entry(
        _ port: Int, seed: UInt64 = 1, hasFixedPort: Bool = true
    ) throws -> KubeconfigFile.Entry {
        let simulation = Simulation(seed: seed)
        let authority = try SocketAuthority(
            beside: try CertificateAuthority(commonName: "kubernetes", simulation: simulation),
            clientsNow: simulation.now)
        return KubeconfigFile.Entry(
            port: port, hasFixedPort: hasFixedPort, authority: authority,
            admin: try authority.issue(commonName: "kubernetes-admin", for: .client))
    }

    private func content() throws -> Value {
        let text = try String(contentsOfFile: path, encoding: .utf8)
        return try #require(try Manifest.documents(text).first)
    }

    private func names(_ list: String) throws -> [String] {
        try content()[list].array?.compactMap { $0["name"].string } ?? []
    }

    private static let other = """
        # Mine.
        apiVersion: v1
        kind: Config
        clusters:
        - name: prod
          cluster: {server: "https://prod.example.com", proxy-url: "socks5://localhost:1080"}
        contexts: [{name: prod, context: {cluster: prod, user: me, namespace: web}}]
        current-context: prod
        users:
        - name: me
          user: {token: "0123", unknown: {x: 1}}
        extensions: [{name: tool, extension: {since: 2024-01-02T03:04:05Z}}]

        """

    @Test("a new file uses the default names, and only its owner can read it")
    func fresh() throws {
        defer { try? FileManager.default.removeItem(at: folder) }
        #expect(try file.add(entry(6443)) == nil)
        #expect(try content()["current-context"] == "kubernetes-admin@kubernetes")
        #expect(try names("clusters") == ["kubernetes"])
        let mode = try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions]
        #expect(mode as? Int == 0o600)
        // Adding the same cluster again creates no duplicates.
        #expect(try file.add(entry(6443, seed: 2)) == nil)
        #expect(try names("users") == ["kubernetes-admin"])
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == ["config"])
    }

    @Test("the file's other entries are unchanged")
    func merged() throws {
        defer { try? FileManager.default.removeItem(at: folder) }
        try Self.other.write(toFile: path, atomically: true, encoding: .utf8)
        let before = try content()
        #expect(try file.add(entry(6443)) == nil)
        let after = try content()
        #expect(after["current-context"] == "kubernetes-admin@kubernetes")
        for list in ["clusters", "contexts", "users"] {
            #expect(after[list].array?.first == before[list].array?.first)
            #expect(after[list].array?.count == 2)
        }
        #expect(after["extensions"] == before["extensions"])
    }

    @Test("an existing kubeadm cluster with the same names is left unchanged")
    func foreignNames() throws {
        defer { try? FileManager.default.removeItem(at: folder) }
        let text = Self.other.replacing("prod", with: "kubernetes")
            .replacing("name: me", with: "name: kubernetes-admin")
        try text.write(toFile: path, atomically: true, encoding: .utf8)
        #expect(try file.add(entry(6443)) == "kubarium-6443")
        #expect(try file.add(entry(6443)) == "kubarium-6443")
        #expect(try names("clusters") == ["kubernetes", "kubarium-6443"])
        #expect(try names("users") == ["kubernetes-admin", "kubarium-6443"])
        #expect(try content()["current-context"] == "kubarium-6443")
    }

    @Test("clusters on different ports get separate entries, with the same names each time")
    func severalClusters() throws {
        defer { try? FileManager.default.removeItem(at: folder) }
        for _ in 0..<2 {
            #expect(try file.add(entry(6443)) == nil)
            #expect(try file.add(entry(7443, seed: 2)) == "kubarium-7443")
        }
        let servers = try content()["clusters"].array?.map { $0["cluster"]["server"].string }
        #expect(servers == ["https://127.0.0.1:6443", "https://127.0.0.1:7443"])
    }

    @Test("a cluster on a random port replaces its previous entry if the old port is now free")
    func anyPort() throws {
        defer { try? FileManager.default.removeItem(at: folder) }
        let server = try TestServer { _ in nil }
        defer { server.stop() }
        let busy = server.listener.port
        #expect(try file.add(entry(busy, hasFixedPort: false)) == nil)
        #expect(try file.add(entry(40_001, hasFixedPort: false)) == "kubarium-40001")
        try FileManager.default.removeItem(atPath: path)
        let free = try #require((20_000..<30_000).first { LoopbackPort.problem($0) == nil })
        #expect(try file.add(entry(free, hasFixedPort: false)) == nil)
        #expect(try file.add(entry(40_001, hasFixedPort: false)) == nil)
        #expect(try names("clusters") == ["kubernetes"])
        // A cluster without persistent storage gets new keys at each start.
        #expect(try file.add(entry(40_002, seed: 2, hasFixedPort: false)) == nil)
    }

    @Test(
        "a file that is not a kubeconfig is refused and left unchanged",
        arguments: [
            "just some notes", "a: b: c", "kind: Pod", "clusters: {a: b}", "users: [1]",
            "kind: Config\n---\nkind: Config\n", "---\n---\nkind: Config\n", "[]",
        ])
    func refused(text: String) throws {
        defer { try? FileManager.default.removeItem(at: folder) }
        try text.write(toFile: path, atomically: true, encoding: .utf8)
        #expect(throws: GatewayError.self) { try file.check() }
        #expect(throws: GatewayError.self) { try file.add(entry(6443)) }
        #expect(try String(contentsOfFile: path, encoding: .utf8) == text)
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == ["config"])
    }

    enum SessionEnd: CaseIterable { case exits, isKilled, setsNamespace }

    @Test(
        "however three sessions end, the user's current context is restored and a chosen namespace is kept",
        arguments: SessionEnd.allCases, SessionEnd.allCases)
    func sessions(first: SessionEnd, second: SessionEnd) throws {
        defer { try? FileManager.default.removeItem(at: folder) }
        var entry = try entry(1, hasFixedPort: false)
        entry.isOfSession = true
        for third in SessionEnd.allCases {
            try Self.other.write(toFile: path, atomically: true, encoding: .utf8)
            var namespace: String?
            for (number, end) in [first, second, third, .exits].enumerated() {
                _ = try file.add(entry)
                try #require(try names("contexts") == ["prod", "kubarium"])
                #expect(try content()["current-context"] == "kubarium")
                #expect(
                    try content().list("contexts")[1]["context"]["namespace"].string == namespace)
                if end == .isKilled { continue }
                if end == .setsNamespace {
                    namespace = "n\(number)"
                    try setSecondNamespace(to: "n\(number)")
                }
                try file.withdraw("kubarium", isDead: true)
                #expect(try content()["current-context"] == "prod")
                #expect(try names("contexts").count == (namespace == nil ? 1 : 2))
            }
        }
    }

    /// Does what `kubectl config set-context` does to the file's second context.
    private func setSecondNamespace(to namespace: String) throws {
        var config = try content()
        var contexts = config.list("contexts")
        var fields = contexts[1]["context"] ?? [:]
        fields["namespace"] = .string(namespace)
        contexts[1]["context"] = fields
        config["contexts"] = .array(contexts)
        try JSONWriter.text(config).write(toFile: path, atomically: true, encoding: .utf8)
    }

    @Test("a symbolic link is kept, and its target is updated")
    func link() throws {
        defer { try? FileManager.default.removeItem(at: folder) }
        let target = folder.appendingPathComponent("target").path
        try Self.other.write(toFile: target, atomically: true, encoding: .utf8)
        try FileManager.default.createSymbolicLink(atPath: path, withDestinationPath: "target")
        _ = try file.add(entry(6443))
        #expect(try FileManager.default.destinationOfSymbolicLink(atPath: path) == "target")
        #expect(try String(contentsOfFile: target, encoding: .utf8).contains("127.0.0.1:6443"))
    }
}
