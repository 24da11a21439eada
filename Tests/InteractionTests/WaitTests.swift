import Labs
import Phrases
import TestSupport
import Testing

@testable import Interaction

@Suite("What a silent command waits for", .contained)
struct WaitTests {
    /// `chain` lists the foreground programs, with ` > ` between a parent and its child.
    private func wait(_ chain: String, _ facts: Wait.Facts = Wait.Facts()) -> Wait? {
        let commands = chain.split(separator: " > ").map {
            $0.split(separator: " ").map(String.init)
        }
        return Wait(commands: commands, facts)
    }

    @Test("the innermost recognized program determines the reason for a wait")
    func reasons() {
        #expect(wait("sh harden.sh > sleep 40") == .sleep("40", script: "harden.sh"))
        #expect(wait("kubectl exec web -- sleep 9") == .sleep("9", script: nil))
        #expect(wait("timeout 60 kubectl rollout status > kubectl rollout status") == .rollout)
        #expect(wait("kubectl wait -f web.yaml --for condition=Ready") == .condition)
        #expect(wait("ssh cp2 kubeadm join") == .kubeadm)
        #expect(wait("curl -w %{http_code} 10.0.0.1") == .answer("curl"))
        #expect(wait("kubectl get cm", Wait.Facts(hasQuorum: false)) == .quorum)
        #expect(wait("") == .unknown)
    }

    @Test("if a container still runs, the wait for `kubectl delete` names the pod's grace period")
    func deletion() {
        let facts = Wait.Facts(lingering: [("a", 30), ("b", 90)])
        #expect(wait("kubectl delete pod/b", facts) == .gracePeriod(90))
        #expect(wait("kubectl delete -f b.yaml") == .deletion)
    }

    @Test(
        "the learner cannot skip the wait for a command that runs until Ctrl-C",
        arguments: [
            "kubectl get pods -w", "kubectl logs -f web", "kubectl exec web -- tail -f log",
            "ssh cp1 journalctl -fu kubelet", "etcdctl watch a", "kubectl proxy", "sleep infinity",
            "watch -n 9 date", "curl localhost:8001/api/v1/pods?watch=true",
        ])
    func endless(_ line: String) { #expect(wait(line) == nil) }

    @Test(
        "each message fits one row together with the hint for Enter", arguments: Language.allCases)
    func width(_ language: Language) {
        let texts = Texts(language)
        let waits: [Wait] = [
            .gracePeriod(30), .deletion, .rollout, .condition, .quorum, .kubeadm, .unknown,
        ]
        for wait in waits {
            #expect(TextWidth.columns("## \(texts.sentence(wait))  \(texts.enterSkipsWait)") < 80)
        }
    }
}
