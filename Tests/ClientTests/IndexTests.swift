import API
import Simulation
import TestSupport
import Testing

@testable import Client

@Suite("The indexes of an informer", .contained)
struct IndexTests {
    private struct NoServer: APITransport {
        func send(_ request: APIRequest) throws(TransportError) -> APIResponse { throw .cancelled }
    }

    private let simulation = Simulation(seed: 1)
    private let sets: Informer<ReplicaSet>

    init() {
        sets = Informer(
            client: KubeClient(transport: NoServer(), simulation: simulation, userAgent: "test"))
    }

    private func draw(_ count: Int) -> Int { simulation.random("test").int(in: 0..<count) }

    private func randomLabels() -> [String: String] {
        ["a": draw(3), "b": draw(3)].filter { $0.value > 0 }.mapValues { "\($0)" }
    }

    private func randomSet() -> ReplicaSet {
        var set = ReplicaSet(namespace: "n\(draw(2))", name: "s\(draw(20))")
        set.metadata.labels = randomLabels()
        set.spec.replicas = draw(3)
        set.spec.selector = LabelSelector(matchLabels: randomLabels())
        if draw(3) == 0 {
            set.spec.selector.value["matchExpressions"] = [["key": "b", "operator": "Exists"]]
        }
        if draw(3) > 0 {
            set.value["metadata"]["ownerReferences"] = [
                ["name": "any", "uid": .string("o\(draw(2))"), "controller": true]
            ]
        }
        return set
    }

    @Test("after any changes, each index finds the same objects as a full scan")
    func likeScan() {
        let byLabel = LabelIndex(sets) { $0.spec.replicas > 0 }
        let byController = ControllerIndex(sets) { $0.spec.replicas > 0 }
        let bySelector = SelectorIndex(sets) { $0.spec.replicas > 0 ? $0.spec.selector : nil }
        let byKey = InformerIndex(sets, keys: { Array($0.metadata.labels.values) })
        var model: [NamespacedName: ReplicaSet] = [:]
        for step in 0..<600 {
            let set = randomSet()
            let probe = randomSet()
            let name = set.namespacedName
            if draw(4) == 0 {
                #expect(sets.store.remove(name) == (model.removeValue(forKey: name) != nil))
            } else {
                #expect(
                    sets.store.put(set.value, name) == model.updateValue(set, forKey: name)?.value)
            }
            // Read late, to check that an index built at its first read includes the objects that already exist.
            if step < 20 { continue }
            let all = model.sorted { $0.key < $1.key }.map(\.value)
            let namespace = probe.metadata.namespace
            let near = all.filter { $0.metadata.namespace == namespace }
            let included = near.filter { $0.spec.replicas > 0 }
            #expect(sets.list() == all && sets.list(namespace: namespace) == near)
            #expect(byKey["1"] == all.filter { $0.metadata.labels.values.contains("1") })
            let selected = included.filter { probe.spec.selector.matches($0.metadata.labels) }
            #expect(byLabel.selected(by: probe.spec.selector, in: namespace) == selected)
            let selecting = included.filter { $0.spec.selector.matches(probe.metadata.labels) }
            #expect(bySelector.selecting(probe.metadata) == selecting.map(\.namespacedName))
            var owner = probe
            owner.value["metadata"]["uid"] = "o0"
            let claimable = included.filter { set in
                set.metadata.controller.map { $0.uid == "o0" } ?? selected.contains(set)
            }
            #expect(byController.claimable(by: owner, selector: probe.spec.selector) == claimable)
        }
    }

    @Test("a label that all objects share does not make a search longer", arguments: [200, 2000])
    func sharedLabel(count: Int) {
        for number in 0..<count {
            var set = ReplicaSet(namespace: "default", name: "s\(number)")
            set.value["metadata"]["uid"] = .string("u\(number)")
            set.metadata.labels = ["area": "shop", "name": "s\(number)"]
            set.spec.selector = LabelSelector(matchLabels: set.metadata.labels)
            _ = sets.store.put(set.value, set.namespacedName)
        }
        let byLabel = LabelIndex(sets)
        let bySelector = SelectorIndex(sets) { $0.spec.selector }
        let byController = ControllerIndex(sets)
        for set in sets.list() {
            let before = simulation.examined
            #expect(byLabel.selected(by: set.spec.selector, in: "default") == [set])
            #expect(bySelector.selecting(set.metadata) == [set.namespacedName])
            #expect(simulation.examined - before <= 3)
            #expect(byController.claimable(by: set, selector: set.spec.selector) == [set])
            #expect(simulation.examined - before <= 4)
        }
    }
}
