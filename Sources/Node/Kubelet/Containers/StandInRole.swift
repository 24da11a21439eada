import API
import Userland

extension StandInServer.Role {
    /// Collects the ports that `pod` lists or probes for the application in `container`.
    init(_ container: Container, of pod: Pod) {
        self.init()
        let spec = container.value
        let declared = spec.list("ports")
        func number(_ port: Value?) -> Int? {
            port.int ?? declared.first { $0["name"] == port }["containerPort"].int
        }
        ports = declared.filter { $0["protocol"] ?? "TCP" == "TCP" }
            .compactMap { $0["containerPort"].int }
        for probe in ["startupProbe", "readinessProbe", "livenessProbe"].compactMap({ spec[$0] }) {
            let action = probe["httpGet"] ?? probe["tcpSocket"] ?? probe["grpc"]
            guard let port = action["port"].flatMap(number) else { continue }
            ports.append(port)
            if action["scheme"] == "HTTPS" { securePorts.append(port) }
        }
        let isInit = pod.spec.initContainers.contains { $0.name == container.name }
        let isJob = pod.metadata.value.list("ownerReferences").contains { $0["kind"] == "Job" }
        runsToEnd = isInit ? !container.isSidecar : isJob
    }
}
