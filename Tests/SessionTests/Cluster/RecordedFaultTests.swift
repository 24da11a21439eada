import API
import Cluster
import Encoding
import Machine
import PKI
import Simulation
import TestSupport
import Testing

@testable import Session

/// Injects the faults of `Tests/Recordings/control-plane-faults.txt` into Kubarium's programs.
@Suite("Faults have the same result as in the real programs", .contained)
struct RecordedFaultTests {
    private struct Fault {
        var words: [String]
        var question: [String]?
        var results: [String] = []

        /// `command` with the fault's edits.
        func edit(_ command: [String]) -> [String] {
            words.dropFirst().reduce(command) { command, edit in
                let name = edit.trimmingPrefix("!").prefix { $0 != "=" }
                return command.filter { $0.prefix { $0 != "=" } != name }
                    + (edit.hasPrefix("!") ? [] : [edit])
            }
        }
    }

    private static func faults() throws -> [Fault] {
        var faults: [Fault] = []
        for line in try Recordings.text("control-plane-faults.txt").parts(between: "\n") {
            let rest = String(line.dropFirst(2))
            switch line.first {
            case "$": faults.append(Fault(words: rest.parts(between: " ")))
            case "?": faults[faults.count - 1].question = rest.parts(between: " ")
            case "=": faults[faults.count - 1].results.append(rest)
            default: break
            }
        }
        return faults
    }

    private let session: LearnerSession
    private let console: SessionConsole

    init() throws {
        session = try LearnerSession(
            .init(simulation: Simulation(seed: 3), topology: Topology(nodeCount: 1)))
        console = SessionConsole(session)
    }

    private func type(_ line: String) -> String {
        console.run(ConsoleCommand(terminal: "", input: [line])).output.joined(separator: "\n")
    }

    private func check(_ fault: Fault, status: String, log: String) {
        let title = fault.words.joined(separator: " ")
        // etcd logs JSON, in which quotes are escaped once more.
        let log = fault.words[0] == "etcd" ? log.replacing("\\\"", with: "\"") : log
        for result in fault.results {
            if result.hasPrefix("log ") {
                #expect(log.contains(result.dropFirst(4)), "\(title): \(log)")
            } else if result.hasPrefix("answer "), let question = fault.question {
                let user =
                    question[0] == "admin" ? "--cert /tmp/admin.pem --key /tmp/admin.pem" : ""
                let code = type(
                    "curl -sk -o /dev/null -w '%{http_code}' \(user) https://127.0.0.1:6443\(question[1])"
                )
                #expect("answer " + (code == "000" ? "refused" : code) == result, "\(title)")
            } else {
                #expect(status == result, "\(title): \(log)")
            }
        }
    }

    @Test("the recording has at least 40 faults")
    func count() throws { #expect(try Self.faults().count { !$0.results.isEmpty } >= 40) }

    @Test(
        "a static pod exits or runs like the real one, and logs the same error",
        arguments: ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"])
    func staticPod(_ program: String) throws {
        let files = session.master.files
        let path = "/etc/kubernetes/manifests/\(program).yaml"
        let admin = try #require(session.cluster.pki.client("super-admin"))
        try files.put("/tmp/admin.pem", admin.certificatePEM + admin.privateKeyPEM)
        var pod = try #require(try Manifest.documents(files.read(path)).first)
        var container = try #require(pod["spec"]["containers"].array?.first)
        // The real programs had loopback as their machine's address.
        let command =
            (container["command"].array ?? []).compactMap(\.string).map {
                $0.replacing(",https://192.168.2.204:2379", with: "")
                    .replacing("//192.168.2.204", with: "//127.0.0.1")
            } + (program == "kube-apiserver" ? ["--bind-address=127.0.0.1"] : [])
        pod["spec"]["restartPolicy"] = "Never"
        for fault in try Self.faults() where fault.words[0] == program {
            container["command"] = .array(fault.edit(command).map(Value.string))
            pod["spec"]["containers"] = [container]
            try files.put(path, YAMLWriter.write(pod))
            _ = type("sleep 45; id=$(crictl ps -a -q --name \(program) | head -1)")
            let status = type(
                #"crictl inspect $id | jq -r '.status | if .state == "CONTAINER_RUNNING" then "running" else "exit \(.exitCode)" end'"#
            )
            check(fault, status: status, log: type("crictl logs $id"))
        }
    }

    @Test("the kubelet exits like the real one, and logs the same error")
    func kubelet() throws {
        for fault in try Self.faults() where fault.words[0] == "kubelet" {
            let log = type(fault.words.joined(separator: " "))
            check(fault, status: "exit " + type("echo $?"), log: log)
        }
    }
}
