import Cluster
import Encoding
import Foundation
import Machine
import Simulation
import TestSupport
import Testing
import Transcript

@testable import Session

/// Clusters that kubeadm builds, from `testdata/building` and from the recordings of the real kubeadm.
@Suite("Building a cluster with kubeadm", .contained)
struct KubeadmTests {
    private static let folder = testData

    private static func console(_ profile: Profile) throws -> SessionConsole {
        let session = try LearnerSession(
            .init(simulation: Simulation(seed: 3), topology: profile.topology))
        let script = try String(contentsOf: folder.appending(path: "prepare.sh"), encoding: .utf8)
        try session.cluster.terminalMachine.files.put("/root/prepare.sh", script)
        return SessionConsole(session)
    }

    /// Each file's name begins with the name of its profile.
    @Test(
        "each command shows what it does on real machines",
        arguments: try FileManager.default.contentsOfDirectory(atPath: folder.path + "/building")
            .sorted())
    func session(file: String) throws {
        let console = try Self.console(Profile(builtIn: String(file.prefix { $0 != "-" })))
        let text = try String(
            contentsOf: Self.folder.appending(path: "building/" + file), encoding: .utf8)
        for failure in try SessionScript(text).failures(typing: { console.type($0[0]) }) {
            Issue.record("\(failure)")
        }
    }

    @Test(
        "a profile whose fields contradict each other is refused",
        arguments: [
            ("controlPlanes: 3", "needs a loadBalancer"),
            ("controlPlanes: 5\nloadBalancer: lb", "more than there are machines"),
            ("bare: true\naddOns: [metrics-server]", "bare excludes addOns"),
            ("loadBalancer: lb\netcdMembers: 3", "excludes etcdMembers"),
            ("loadBalancer: server5-node1", "the same name"),
            ("kubernetesVersion: v1.30.0", "not supported by Kubarium"),
        ])
    func contradictions(fields: String, reason: String) {
        let error = #expect(throws: ClusterError.self) {
            try Profile(parsing: "kind: Profile\n" + fields)
        }
        #expect(error?.description.contains(reason) == true)
    }

    // MARK: - The real kubeadm

    private static func recordedMachines() throws -> SessionConsole {
        let console = try console(
            Profile(
                parsing: """
                    kind: Profile
                    machines: [node1]
                    bare: true
                    network: {addresses: [192.168.49.2, 192.168.49.1], spare: node2, router: 192.168.49.9, pods: 10.244.0.0/16}
                    """))
        console.type("bash prepare.sh; ssh node2 bash < prepare.sh")
        return console
    }

    /// The lines without versions, times, secrets and random names. The order in which components
    /// become healthy is ignored.
    private static func comparable(_ text: String) -> [String] {
        let patterns = [
            #"v?1\.3\d(\.\d+)?"#, #"3\.6\.\d-0"#, #"v1\.1\d\.\d"#, #"dryrun\d+"#,
            #"[a-z0-9]{6}\.[a-z0-9]{16}"#, #"sha256:\w+"#,
            #"(kube-[a-z-]+ )?is healthy after .*"#, #"--pod-infra-container-image=[^"]*"#,
        ]
        let plain = patterns.reduce(text) {
            $0.replacingOccurrences(of: $1, with: "", options: .regularExpression)
        }
        return plain.parts(between: "\n").map { $0.split(separator: " ").joined(separator: " ") }
            .filter { !$0.isEmpty }
    }

    private func expectSame(_ own: [String], _ real: [String], _ what: String) {
        let difference = own.difference(from: real)
        #expect(difference.isEmpty, "\(what): \(Array(difference))")
    }

    @Test(
        "init, join, upgrade plan and reset print what the real ones print, and leave the same files"
    )
    func recorded() throws {
        let console = try Self.recordedMachines()
        let exchanges = try Recordings.exchanges(in: "72-kubeadm.txt")
        func compare(_ index: Int, _ command: String? = nil) {
            let real = exchanges[index]
            let typed = command ?? exchanges[index].command
            let own = console.type("{ \(typed); } 2> errors").joined(separator: "\n")
            expectSame(Self.comparable(own), Self.comparable(real.standardOutput), real.command)
            let errors = (real.output.splitOnce("[stderr]\n")?.1 ?? "").parts(between: "\n").filter
            {
                !$0.hasPrefix("W1") && !$0.hasPrefix("[exit") && !$0.contains("SystemVerification")
            }
            expectSame(
                Self.comparable(console.type("cat errors").joined(separator: "\n")),
                Self.comparable(errors.joined(separator: "\n")),
                real.command)
        }
        console.type(
            "echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, kubernetesVersion: v1.36.3, "
                + "networking: {podSubnet: 10.244.0.0/16}}' > kubeadm.yaml; export KUBECONFIG=/etc/kubernetes/admin.conf"
        )
        console.type(
            "apt-get install -y --allow-downgrades kubeadm=1.36.3-1.1; sysctl -w net.ipv4.ip_forward=0"
        )
        compare(0)
        console.type("sysctl -w net.ipv4.ip_forward=1")
        for index in 1...4 { compare(index) }
        console.type("JOIN=$(kubeadm token create --print-join-command); sleep 10")
        compare(5, "ssh node2 ${JOIN%:*}:0000")
        compare(6, "ssh node2 $JOIN")
        console.type(
            "kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml; sleep 30"
        )
        compare(7, "kubeadm upgrade plan v1.36.4")
        compare(8)
    }

    /// Only the kinds of the objects are compared, because Kubarium has its own CoreDNS and
    /// kube-proxy manifests.
    @Test(
        "a dry run shows the files that the real one shows, creates objects of the same kinds, and changes nothing"
    )
    func dryRun() throws {
        func parts(_ text: String) -> (files: [String], actions: [String]) {
            let (files, rest) = text.splitOnce("[upload-config]") ?? ("", "")
            let lines = Self.comparable(rest)
            return (
                Self.comparable(files)
                    + lines.filter { $0.hasPrefix("[") && !$0.hasPrefix("[dryrun]") },
                lines.filter { $0.contains("action CREATE") }.sorted()
            )
        }
        let console = try Self.recordedMachines()
        let real = try Recordings.exchanges(in: "72-kubeadm-init-dry-run.txt")[0]
        let own = parts(
            console.type(real.command.replacing("1.34.3", with: "1.36.4")).joined(separator: "\n"))
        expectSame(own.files, parts(real.standardOutput).files, "files")
        expectSame(own.actions, parts(real.standardOutput).actions, "actions")
        #expect(console.type("find /etc/kubernetes /var/lib/kubelet -type f | grep -v /tmp/") == [])
    }
}

extension Profile {
    /// One of `labs/profiles`.
    init(builtIn name: String) throws {
        let root = URL(filePath: BuiltProgram.root)
        try self.init(
            parsing: String(
                contentsOf: root.appending(path: "labs/profiles/\(name).yaml"), encoding: .utf8))
    }
}
