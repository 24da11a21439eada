import Diagnosis
import API
import Client
import Cluster
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("`why` and `step`", .contained)
struct WhyTests {
    private func console(seed: UInt64 = 1, pace: Pace = .instant) throws -> SessionConsole {
        SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: seed), pace: pace)))
    }

    @Test("`why` traces a pod from the typed command through each component")
    func chain() throws {
        let console = try console()
        console.type(
            "kubectl create deployment web --image=nginx; kubectl rollout status deploy web")
        let lines = console.type("why $(kubectl get pods -o name) --all")
        let actors = lines.filter { $0.first?.isNumber == true }.map { $0.split(separator: " ")[1] }
        #expect(
            actors.starts(with: [
                "you", "deployment-controller", "replicaset-controller", "default-scheduler",
                "kubelet",
            ]))
        #expect(lines.contains("  found  pods: 1 wanted, 0 active, 0 ready"))
        #expect(lines.count { $0.contains(": score ") } == 2)
        #expect(lines.allSatisfy { $0.count <= 80 })
    }

    @Test("`why` names a disabled controller as the cause, and does not advise waiting")
    func switchedOff() throws {
        let console = try console()
        console.type(
            "sed -i 's/--controllers=.*/&,-replicaset/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
        )
        console.type("sleep 60; kubectl create deployment web --image=nginx")
        let verdict = console.type("why deployment/web")
        #expect(
            verdict.contains { $0.hasPrefix("cause  The replicaset controller is switched off") })
    }

    @Test("`why` names an unparsable static pod manifest as the cause")
    func invalidManifest() throws {
        let console = try console()
        console.type("mv /etc/kubernetes/manifests/kube-controller-manager.yaml ~; sleep 120")
        console.type("echo '  x: [' >> kube-controller-manager.yaml")
        console.type("mv kube-controller-manager.yaml /etc/kubernetes/manifests; sleep 40")
        console.type("kubectl create deployment web --image=nginx")
        let verdict = console.type("why deployment/web").joined(separator: " ")
        #expect(verdict.contains(/manager\.yaml\s+is\s+not\s+valid\s+YAML/), "\(verdict)")
    }

    @Test("`why` gives a pending pod's FailedScheduling reasons, with their numbers")
    func pending() throws {
        let console = try console()
        console.type("kubectl cordon server5-node1")
        let spec =
            #"{"containers":[{"name":"c","image":"nginx","resources":{"requests":{"cpu":"64"}}}]}"#
        console.type("kubectl run big --image=nginx --overrides='{\"spec\":\(spec)}'")
        let lines = console.type("why pod/big | cat")
        let reasons = lines.prefix { !$0.hasPrefix("now") }.compactMap {
            $0.firstMatch(of: /server\d-\w+: (.*)/)?.1
        }
        let event = console.type(
            "kubectl get events --field-selector reason=FailedScheduling -o jsonpath='{..message}'")
        let summary = reasons.map { "1 \($0)" }.sorted().joined(separator: ", ")
        #expect(event.first?.hasPrefix("0/3 nodes are available: \(summary).") == true)
        #expect(lines.contains { $0.contains("cpu: 64 requested, ") })
        #expect(lines.contains { $0.hasPrefix("cause  No node fits.") })
    }

    @Test(
        "in a hundred random histories, the steps that `why` names really happened in that order",
        arguments: 1...UInt64(4))
    func randomHistories(seed: UInt64) throws {
        let console = try console(seed: seed)
        let witness = Witness(console.session)
        var random = SeededGenerator(seed: seed)
        for name in (0..<25).map({ "app\($0)" }) {
            let moves = [
                "kubectl scale deploy \(name) --replicas=2",
                "kubectl scale deploy \(name) --replicas=0",
                "kubectl set env deploy \(name) A=1",
                "kubectl set image deploy \(name) nginx=nosuch",
                "kubectl delete pod -l app=\(name) --wait=false",
                "kubectl delete rs -l app=\(name)",
            ]
            let typed =
                ["kubectl create deploy \(name) --image=nginx"]
                + moves.shuffled(using: &random).prefix(2)
            for line in typed { console.type(line) }
            console.type("sleep 1")
            let chain = CausalChain(console.session.simulation.history)
            let subjects = Set(witness.events.value.values.map(\.subject)).filter {
                $0.name.split(separator: "-")[0] == name
            }
            #expect(subjects.count >= 3)
            for subject in subjects { witness.check(chain, subject, typed: typed) }
            console.type("kubectl delete deploy \(name)")
        }
    }

    @Test("at pace `step`, a Deployment's pod appears one reconcile at a time")
    func steps() throws {
        let console = try console(pace: .step)
        console.type("step 50")
        console.type("kubectl create deployment web --image=nginx")
        #expect(console.type("kubectl get rs,pods -o name").isEmpty)
        #expect(
            console.type("step").first?.hasSuffix("deployment-controller reconciles deployment/web")
                == true)
        #expect(console.type("kubectl get rs,pods -o name").count == 1)
        #expect(console.type("step").first?.contains("replicaset-controller") == true)
        #expect(console.type("kubectl get rs,pods -o name").count == 2)
        // A command that waits for the cluster does not wait for steps.
        let lines = console.type("kubectl rollout status deploy web")
        #expect(lines.dropLast().last?.hasSuffix("rolled out") == true)
        #expect(lines.last?.hasPrefix("step: the components ran freely") == true)
    }

    @Test("invalid arguments get a message that says what to type")
    func mistakes() throws {
        let console = try console()
        #expect(console.type("why web").joined().contains("why [KIND/NAME]"))
        #expect(console.type("why po nosuch").last == "Check the name with: kubectl get pod -A")
        #expect(console.type("step").first?.hasSuffix("clock pace step") == true)
    }
}

/// Watches workloads as any client would, without the history.
private struct Witness {
    /// The observed events, keyed by resourceVersion.
    let events:
        Confined<[String: (subject: History.Subject, type: WatchEvent.Kind, at: SimulatedInstant)]>

    init(_ session: LearnerSession) {
        events = Confined(session.simulation, [:])
        watch(Pod.self, session.cluster.admin)
        watch(ReplicaSet.self, session.cluster.admin)
        watch(Deployment.self, session.cluster.admin)
    }

    private func watch<Kind: APIObject>(_: Kind.Type, _ client: KubeClient) {
        client.simulation.spawn("witness") { [events] in
            let stream = try? await client.watch(
                Kind.self, namespace: "default", resourceVersion: "")
            while let event = try? await stream?.next() {
                let object = Kind(event.object)
                if event.type == .bookmark { continue }
                events.value[object.metadata.resourceVersion] = (
                    .init(Kind.kind, object.namespacedName), event.type, client.simulation.now
                )
            }
        }
    }

    func check(_ chain: CausalChain, _ subject: History.Subject, typed: [String]) {
        let entries = chain.entries(leadingTo: subject)
        let revisions = entries.compactMap(\.write?.revision)
        #expect(revisions == revisions.sorted())
        for entry in entries {
            let parent = chain.parent(of: entry)
            switch entry.action {
            case .visit: Issue.record("no client is outside")
            case .command(let line): #expect(typed.contains(line))
            case .reconcile: #expect(parent.map { $0.id < entry.id } == true, "\(entry)")
            case .write(let write):
                let seen = events.value[String(write.revision)]
                #expect(seen?.subject == write.subject && seen?.at == entry.instant)
                #expect(
                    seen?.type
                        == [.created: .added, .updated: .modified, .deleted: .deleted][write.verb])
                #expect(parent.map { $0.id < entry.id } == true, "\(entry)")
            }
        }
    }
}

extension SessionConsole {
    /// Types a line at the first terminal and returns its output.
    @discardableResult
    func type(_ line: String) -> [String] {
        run(ConsoleCommand(terminal: "", input: [line])).output
    }
}
