import API
import Machine
import PodNetwork
import Simulation

/// `agnhost nettest`: counts the write requests that it receives from each sender name.
struct NettestServer: Sendable {
    private let server: AgnhostServer
    private let flags: AgnhostFlags
    private let received: Confined<[String: Int]>

    init(_ process: Process, _ flags: AgnhostFlags) {
        server = AgnhostServer(process)
        self.flags = flags
        received = Confined(process.simulation, [:])
    }

    func run() async -> Int32 {
        let hostname = server.process.machine.hostname
        return await server.serve(on: flags.number("port", 8080)) { [received] request, _ in
            switch request.path {
            case "/read":
                let counts = received.value.sorted { $0.key < $1.key }.map {
                    ($0.key, Value.int(Int64($0.value)))
                }
                let state: Value = [
                    "Hostname": .string(hostname), "Sent": [:],
                    "Received": .object(Object(counts)), "Errors": .null, "Log": .null,
                    "StillContactingPeers": false,
                ]
                return .text(text(JSONWriter.pretty(state)))
            case "/write":
                guard let source = (try? JSONParser.parse(request.body))?["Source"].string else {
                    return .text("not a message\n", status: 400)
                }
                received.value[source, default: 0] += 1
                return .text(JSONWriter.text(["Hostname": .string(hostname)]))
            case "/status": return .text("pass")
            default: return .notFound
            }
        }
    }
}
