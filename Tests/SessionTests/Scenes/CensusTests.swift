import API
import Cluster
import Diagnosis
import Session
import Simulation
import TestSupport
import Testing

@testable import Scenes

@Suite("Census", .contained)
struct CensusTests {
    @Test("in each frame of an animation, the indexes give the same results as a full search")
    func indexes() throws {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 4))))
        console.type(
            "for n in a b c; do kubectl create deploy $n --image=nginx --replicas=2; "
                + "kubectl expose deploy $n --port 80; done; sleep 10")
        console.type(
            "kubectl delete service c; kubectl rollout restart deploy a; "
                + "kubectl label endpointslice -l kubernetes.io/service-name=b "
                + "kubernetes.io/service-name=a --overwrite; sleep 10")
        let reader = ClusterReader(console.session.cluster)
        let frames = Census(reader, with: [.service, .endpointSlice])
            .frames(of: SceneMaker(reader).plot().steps)
        #expect(frames.count > 5)
        for frame in frames {
            for service in frame.items(.service) {
                let name = NamespacedName(namespace: service.namespace, name: service.name)
                let endpoints = frame.items(.endpointSlice).filter { $0.serviceOfSlice == name }
                    .flatMap { $0.value.list("endpoints") }
                let ready = endpoints.filter(\.isReadyEndpoint).compactMap {
                    $0["targetRef"]["name"].string
                }
                #expect(frame.endpoints(of: service) == endpoints)
                #expect(
                    frame.backends(of: service).map(\.name)
                        == frame.pods.map(\.name).filter(ready.contains))
            }
        }
    }
}
