import Encoding
import Foundation
import Phrases
import Simulation
import TestSupport
import Testing

@testable import Session

/// One case of `testdata/faults.txt`.
struct PlantedFault: CustomTestStringConvertible, Sendable {
    let testDescription: String
    let lines: [String]

    static let all: [PlantedFault] = {
        let file = testData.path + "/faults.txt"
        let text = (try? String(contentsOfFile: file, encoding: .utf8)) ?? ""
        return text.components(separatedBy: "\n== ").dropFirst().map { part in
            let lines = part.split(separator: "\n").map(String.init)
            return PlantedFault(testDescription: lines[0], lines: Array(lines.dropFirst()))
        }
    }()

    /// The command that a line stands for.
    static func command(_ line: String) -> String {
        let words = line.split(separator: " ", maxSplits: 2).map(String.init)
        func create(_ kind: String, _ spec: String) -> String {
            "echo '{apiVersion: v1, kind: \(kind), metadata: {name: \(words[1])}, spec: {\(spec)}}' | kubectl create -f -"
        }
        switch words[0] {
        case "site":
            return
                "kubectl create deploy web --image=nginx --replicas=2; kubectl expose deploy web --port=80; "
                + "kubectl run client --image=curlimages/curl -- sleep 9999; sleep 20"
        case "pod": return create("Pod", words[2])
        case "box": return create("Pod", "containers: [{name: c, image: nginx, \(words[2])}]")
        case "claim":
            return create(
                "PersistentVolumeClaim",
                "accessModes: [ReadWriteOnce], resources: {requests: {storage: \(words[2])}}")
        case "volume":
            let parts = words[2].split(separator: " ")
            return create(
                "PersistentVolume",
                "capacity: {storage: \(parts[0])}, accessModes: [\(parts[1])], hostPath: {path: /tmp/\(words[1])}"
            )
        default: return line
        }
    }
}

@Suite("The verdict of `why`", .contained)
struct VerdictTests {
    @Test("the file has at least 40 different faults")
    func count() {
        #expect(Set(PlantedFault.all.flatMap(\.lines).filter { $0.hasPrefix("! ") }).count >= 40)
    }

    /// A broken cluster also tests the scenes in states that no lab reaches.
    @Test(
        "why names the injected fault in five lines, and every scene can still be drawn",
        arguments: PlantedFault.all)
    func cause(_ fault: PlantedFault) throws {
        let session = try LearnerSession(.init(simulation: Simulation(seed: 5)))
        defer { session.shutDown() }
        let console = SessionConsole(session)
        var verdict: [String] = []
        for line in fault.lines {
            let flat = verdict.joined(separator: " ").split(separator: " ").joined(separator: " ")
            let rest = String(line.dropFirst()).trimmed
            switch line.first {
            case "?": verdict = ask("why " + rest, console)
            case "!": #expect(flat.splitOnce("cause ")?.1.contains(rest) == true, "\(flat)")
            case "=": #expect(flat.contains(rest) && !flat.contains("cause "), "\(flat)")
            default: console.type(PlantedFault.command(line))
            }
        }
        SceneTests.drawEverything(console)
    }

    /// Checks the whole answer to `line` in both languages, and returns the English verdict.
    private func ask(_ line: String, _ console: SessionConsole) -> [String] {
        let verdicts = [Language.chinese, .english].map { language in
            console.session.feed(.language(language), to: "")
            let lines = console.type(line)
            let verdict = lines.drop { line in
                !["now ", "cause ", "现状 ", "原因 "].contains(where: line.hasPrefix)
            }.prefix { !["more ", "更多 "].contains(where: $0.hasPrefix) }
            #expect(lines.count <= 8, "\(lines)")
            #expect(
                (1...5).contains(verdict.count)
                    && verdict.allSatisfy { TextWidth.columns($0) <= 80 }, "\(verdict)")
            return Array(verdict)
        }
        #expect(verdicts[0] != verdicts[1])
        return verdicts[1]
    }

    @Test("a bare `why` ignores failures that a program recovered from, and works in a container")
    func lastFailure() throws {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 5))))
        console.type(PlantedFault.command("site"))
        console.type(
            "kubectl create cm a --dry-run=client -o yaml | kubectl apply -f -; kubectl delete cm a"
        )
        console.type("kubectl exec client -- curl -s web.default")
        #expect(
            console.type("why").first?.hasPrefix("No request or connection of yours has failed")
                == true)
        console.type("kubectl exec -it client -- sh")
        console.type("curl -s -m 2 web:81")
        console.type("curl -s web")
        #expect(console.type("why").contains("cause  service/web has no port 81; it has 80."))
    }

    @Test("the output of `why`, `partition` and `heal` is in the session's language")
    func chinese() throws {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 5))))
        console.type("kubectl create deploy web --image=nginx; sleep 20")
        console.session.feed(.language(.chinese), to: "")
        let story = console.type("why deploy/web --all")
        #expect(story.contains { $0.contains("你输入了：kubectl create deploy web") })
        #expect(story.contains { $0.hasPrefix("  写入   deployment/web 已创建（修订号 ") })
        #expect(console.type("partition server5-node1").first?.hasPrefix("网络已分区：") == true)
        #expect(console.type("heal") == ["网络已恢复"])
    }

    @Test("on a screen, `why` shows the story only with --all; in a pipe, the story comes first")
    func story() throws {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 5))))
        console.type("kubectl create deploy web --image=nginx --replicas=4; sleep 20")
        let short = console.type("why deploy/web")
        let all = console.type("why deploy/web --all")
        #expect(short.count == 2 && short[0].hasPrefix("now ") && short[1].contains("--all"))
        #expect(all.first == short.first && all.count > 60)
        #expect(console.type("why deploy/web | cat") == all.dropFirst() + [all[0]])
    }

    @Test("`why` names an unsupported feature only if it is related to the question")
    func gaps() throws {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 5))))
        func hasGap(_ line: String) -> Bool {
            console.session.feed(.commandFinished, to: "")
            return console.type(line).contains { $0.hasPrefix("gap ") }
        }
        console.type("touch a; ln a b")
        #expect(hasGap("why"))
        #expect(!hasGap("why node/server4-master"))
        #expect(!hasGap("why"))
    }

    @Test(
        "drain stops at its --timeout while a budget blocks one eviction, and evicts the other pods"
    )
    func drainTimeout() throws {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 5))))
        for name in ["a", "b"] {
            console.type(
                PlantedFault.command(
                    "pod \(name) containers: [{name: c, image: nginx}], nodeName: server5-node1"))
        }
        console.type(
            "kubectl label pod a keep=1; kubectl create pdb a --selector=keep=1 --min-available=1; sleep 20"
        )
        let lines = console.type(
            "kubectl drain server5-node1 --force --ignore-daemonsets --timeout=6s")
        #expect(lines.contains("pod/b evicted"))
        #expect(
            lines.last == #"error when evicting pods/"a" -n "default": global timeout reached: 6s"#)
    }

    @Test("a container restarts while the API server is down")
    func restartWithoutServer() throws {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 5))))
        console.type(
            PlantedFault.command(
                "pod p containers: [{name: c, image: nginx}], nodeName: server5-node1"))
        console.type("sleep 20; mv /etc/kubernetes/manifests/kube-apiserver.yaml ~; sleep 30")
        console.type("ssh server5-node1 'crictl stop $(crictl ps -q --name ^c$)'; sleep 30")
        #expect(console.type("ssh server5-node1 crictl ps -q --name '^c$'").count == 1)
    }
}
