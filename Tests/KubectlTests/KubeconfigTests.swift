import API
import Simulation
import TestSupport
import Testing

@testable import Kubectl

@Suite("Kubeconfig", .contained)
struct KubeconfigTests {
    private let simulation = Simulation(seed: 1)

    private static let first = """
        apiVersion: v1
        kind: Config
        current-context: ana
        clusters:
        - {name: lab, cluster: {server: 'https://192.168.2.204:6443'}}
        contexts:
        - {name: ana, context: {cluster: lab, user: ana}}
        users:
        - {name: ana, user: {}}
        """
    private static let second = """
        apiVersion: v1
        kind: Config
        current-context: bert
        clusters:
        - {name: lab, cluster: {server: 'https://other'}}
        - {name: shop, cluster: {server: 'https://shop', certificate-authority: ca.crt}}
        contexts:
        - {name: bert, context: {cluster: shop, user: bert, namespace: stall}}
        users:
        - {name: ana, user: {token: secret}}
        - name: bert
          user: {exec: {command: aws, apiVersion: client.authentication.k8s.io/v1}}
        """

    /// Runs the lines in order. Each line sees the file changes that earlier lines made.
    private func run(
        _ lines: [String], config: String = "/a:/missing:/k/b",
        files contents: [String: String] = [:]
    ) throws -> (printed: [Printed], files: [String: String]) {
        var files = MemoryFiles()
        files.contents = ["/a": Self.first, "/k/b": Self.second, "/k/ca.crt": "hello"]
        files.contents.merge(contents) { $1 }
        files.changes = Confined(simulation, [:])
        let printed = try lines.map { line in
            try kubectl(
                shellWords(line), simulation, FakeServer(simulation), files: files,
                variables: ["KUBECONFIG": config])
        }
        let changes = files.changes?.value ?? [:]
        return (
            printed, changes.compactMapValues { $0.map { String(decoding: $0, as: UTF8.self) } }
        )
    }

    private func output(_ line: String) throws -> String { try run([line]).printed[0].output }
    private func error(_ line: String, files: [String: String] = [:]) throws -> String {
        try run([line], files: files).printed[0].error
    }

    @Test("all files of KUBECONFIG are merged, and the first entry with a name wins")
    func merging() throws {
        #expect(
            try output("config get-contexts") == """
                CURRENT   NAME   CLUSTER   AUTHINFO   NAMESPACE
                *         ana    lab       ana        
                          bert   shop      bert       stall

                """)
        #expect(
            try output("config view -o jsonpath='{.clusters[*].cluster.server}'")
                == "https://192.168.2.204:6443 https://shop")
        #expect(try output("config view -o jsonpath='{.users[0].user}'") == "{}")
        #expect(try run(["config view"], config: "/none").printed[0].code == 0)
    }

    @Test("`config` edits entries in place; new entries and current-context go to the first file")
    func changes() throws {
        let (printed, files) = try run([
            "config use-context bert", "config set-context bert --namespace=x",
            "config set-context new --cluster=shop", "config rename-context bert ben",
            "config delete-cluster lab", "config get-clusters", "config delete-user nobody",
        ])
        #expect(files.keys.sorted() == ["/a", "/k/b"])
        let first = try #require(try Manifest.documents(files["/a"] ?? "").first)
        let second = try #require(try Manifest.documents(files["/k/b"] ?? "").first)
        func names(_ value: Value, _ list: String) -> [String?] {
            (value[list].array ?? []).map { $0["name"].string }
        }
        #expect(first["current-context"] == "ben")
        #expect(names(first, "contexts") == ["ana", "new"])
        #expect(names(second, "contexts") == ["ben"])
        #expect(second["contexts"].array?.first?["context"]["namespace"] == "x")
        #expect(names(first, "clusters") == [])
        #expect(printed[4].output == "deleted cluster lab from /a\n")
        #expect(printed[5].output == "NAME\nlab\nshop\n")
        #expect(printed[6].error == "error: cannot delete user nobody, not in /a\n")
    }

    @Test("if all files of KUBECONFIG are missing, the last one is created")
    func newFile() throws {
        let files = try run(["config set-cluster lab --server=https://x"], config: "/x:/y").files
        #expect(files.keys.sorted() == ["/y"])
    }

    @Test("--minify shows one context, and --flatten embeds the referenced files")
    func views() throws {
        let small = try output("config view --minify --context=bert")
        #expect(small.contains("current-context: bert\n") && !small.contains("ana"))
        #expect(
            try output("config view --flatten --minify --context=bert")
                .contains("certificate-authority-data: aGVsbG8=\n"))
        #expect(
            try error("config view --minify --context=no") == "error: cannot locate context no\n")
    }

    @Test(
        "the error names a user, cluster or context that does not exist",
        arguments: [
            ("--user alice", "error: auth info \"alice\" does not exist\n"),
            ("--cluster alice", "error: cluster \"alice\" does not exist\n"),
            ("--context alice", "error: context \"alice\" does not exist\n"),
        ])
    func missing(_ flag: String, _ text: String) throws {
        #expect(try error("get pods \(flag)") == text)
    }

    @Test("a user whose credentials come from a program is refused, unless a token is given")
    func plugins() throws {
        #expect(
            try error("get pods --context=bert").hasPrefix(
                "error: user \"bert\" gets credentials from the program \"aws\" (exec), which"))
        #expect(!(try error("get pods --context=bert --token=x").contains("aws")))
    }

    @Test(
        "invalid base64 makes both `get` and `config view` fail, and the error names the file",
        arguments: [
            ("certificate-authority-data: aGVs!G8K", "", 4),
            ("", "client-certificate-data: aGVsbG8", 4), ("", "client-key-data: aGV$bG8K", 3),
        ])
    func base64(_ cluster: String, _ user: String, _ offset: Int) throws {
        let text = """
            clusters: [{name: c, cluster: {server: 'https://x', \(cluster)}}]
            users: [{name: u, user: {\(user)}}]
            """
        for line in ["get pods", "config view"] {
            #expect(
                try error(line, files: ["/a": text])
                    == "error: error loading config file \"/a\": illegal base64 data at input byte"
                    + " \(offset)\n")
        }
    }

    @Test(
        "an invalid kubeconfig is rejected with client-go's message",
        arguments: [
            (
                "clusters: {a: b}",
                "json: cannot unmarshal object into Go struct field Config.clusters of type"
                    + " []v1.NamedCluster"
            ),
            (
                "clusters: [{cluster: {server: 5}}]",
                "json: cannot unmarshal number into Go struct field Cluster.clusters.cluster.server"
                    + " of type string"
            ),
            ("a: b: c", "yaml: mapping values are not allowed in this context"),
        ])
    func types(_ text: String, _ complaint: String) throws {
        #expect(
            try error("config view", files: ["/a": text])
                == "error: error loading config file \"/a\": \(complaint)\n")
    }

    @Test("a client key that is not valid PEM causes an error")
    func keys() throws {
        let text = Self.first.replacing(
            "user: {}",
            with: "user: {client-certificate-data: LS0tLS1CRUdJTiA=, client-key-data: YQ==}")
        #expect(
            try error("get pods", files: ["/a": text])
                == "error: tls: failed to find any PEM data in key input\n")
    }
}
