import Races
import API
import Cluster
import Diagnosis
import Etcd
import Phrases
import Raft
import Scenes
import Session
import Testing

/// Expects that the page's picture of the scene `name` shows the same pods, nodes, endpoints and Raft leader as the
/// cluster of `session`. If the scene is empty, the map is used instead, as on the page.
func expectSceneAgrees(_ name: SceneName?, with session: LearnerSession, after step: String) {
    let reader = ClusterReader(session.cluster)
    let maker = SceneMaker(
        reader, board: session.control.board, raceEnd: session.control.race.historyIDAtEnd)
    let named = try? maker.page(name ?? .cluster, in: .english)
    guard let scene = named ?? (try? maker.page(.cluster, in: .english)) else { return }
    let shapes = scene["drawing"]?.list("shapes") ?? []
    for member in shapes where member.text("form") == "member" && member.text("state") == "good" {
        let details = session.cluster.etcdGroup?.presentState.members[member.text("member")]
        #expect(details?.standing.role == .leader, "\(step): \(member.text("id"))")
    }
    // Without an API server, a picture shows the objects as they were last stored.
    guard session.cluster.apiServer != nil else { return }
    expectPodsAgree(shapes, with: reader.items(.pod), after: step)
    guard ["cluster", "overview"].contains(scene.text("zoom")) else { return }
    expectMapAgrees(shapes, with: reader, after: step)
}

/// Each drawn pod exists and shows its actual readiness, unless it is grey because its node is off.
private func expectPodsAgree(_ shapes: [Value], with pods: [Item], after step: String) {
    for shape in shapes where shape.text("form") == "pod" && shape.text("id").hasPrefix("pod/") {
        let id = shape.text("id")
        guard let pod = pods.first(where: { $0.argument == id }) else {
            Issue.record("\(step): \(id) is drawn, but does not exist")
            continue
        }
        let state = shape.text("state")
        let isReady = pod.holds("Ready") && !pod.metadata.isBeingDeleted
        #expect(state == "off" || (state == "good") == isReady, "\(step): \(id) is drawn \(state)")
    }
}

/// The map has each of the learner's pods, each node's readiness, and each Service's endpoints.
private func expectMapAgrees(_ shapes: [Value], with reader: ClusterReader, after step: String) {
    func shape(_ id: String) -> Value? { shapes.first { $0.text("id") == id } }
    if !shapes.contains(where: { $0.text("id").hasPrefix("group ") }) {
        let own = reader.items(.pod).filter { $0.namespace != "kube-system" }
        let missing = own.map(\.argument).filter { shape($0) == nil }
        #expect(missing.isEmpty, "\(step)")
    }
    for node in reader.items(.node) {
        guard let state = shape("node \(node.name)")?.text("state"), state != "off" else {
            continue
        }
        #expect((state == "bad") != node.holds("Ready"), "\(step): \(node.name)")
    }
    for service in reader.items(.service) where service.spec["externalName"] == nil {
        guard let bar = shape(service.argument), bar.text("form") == "bar" else { continue }
        let ready = reader.endpoints(of: service).count { $0["conditions"]["ready"] != false }
        #expect(bar.text("note").hasPrefix("\(ready) endpoint"), "\(step): \(service.name)")
    }
}
