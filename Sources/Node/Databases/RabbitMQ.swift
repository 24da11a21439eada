import API
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// `rabbitmq-server`: named queues of messages. Only the persistent messages of durable queues outlive a restart.
///
/// Differs: RabbitMQ has only the default exchange and no management pages.
struct RabbitMQ: Applet {
    static let usage = ""

    func main(_ call: Call) async throws -> Int32 {
        try Session(process: call.process, isLocal: true).dropTransients()
        try await DataServer(process: call.process).serve(
            on: 5672, ready: "Server startup complete; started TCP listener on [::]:5672"
        ) {
            Session(process: call.process, isLocal: $0.local.address.isLoopback)
        }
        return 0
    }

    private struct Session: DataSession {
        let process: Process
        let isLocal: Bool

        /// The messages of each queue. A persistent message is stored as a string, and a transient
        /// message as `{"transient": TEXT}`.
        private var file: DataFile {
            DataFile(process: process, path: "/var/lib/rabbitmq/queues.json")
        }
        /// A JSON object whose keys are the names of the queues that are not durable.
        private var transientQueues: DataFile {
            DataFile(process: process, path: "/var/lib/rabbitmq/transient.json")
        }

        func dropTransients() throws {
            guard file.exists else { return }
            let transient = transientQueues.value
            try file.change { queues in
                for name in queues.object?.names ?? [] {
                    let kept = queues.list(name).filter { $0.string != nil }
                    queues[name] = transient[name] == nil ? .array(kept) : nil
                }
            }
            try transientQueues.change { $0 = [:] }
        }

        func answer(_ request: Value) throws -> Value {
            if request["action"] == "list", isLocal { return ["queues": file.value] }
            guard
                [request.text("user"), request.text("password")]
                    == ["USER", "PASS"].map({ process.setting("RABBITMQ_DEFAULT_" + $0) ?? "guest" }
                    )
            else {
                throw DataError("logging in to AMQP server: ACCESS_REFUSED")
            }
            let name = request.text("queue")
            let action = request.text("action")
            guard var messages = file.value[name].array ?? (action == "declare" ? [] : nil) else {
                // The default exchange drops a message that it cannot route.
                if action == "publish" { return [:] }
                throw DataError(
                    "server channel error 404, message: NOT_FOUND - no queue '\(name)' in vhost '/'"
                )
            }
            if action == "declare", file.value[name] == nil, request["isDurable"] != true {
                try transientQueues.change { $0[name] = true }
            }
            var answer: Value = [:]
            if let body = request["body"] {
                messages.insert(body, at: action == "requeue" ? 0 : messages.count)
            }
            if action == "get", !messages.isEmpty { answer["body"] = messages.removeFirst() }
            try file.change { $0[name] = .array(messages) }
            return answer
        }
    }
}

/// `rabbitmqctl`, `rabbitmq-diagnostics`, and the four programs of amqp-tools.
struct RabbitMQClient: DataClient {
    static let names = [
        "rabbitmqctl", "rabbitmq-diagnostics", "amqp-declare-queue", "amqp-publish", "amqp-get",
        "amqp-consume",
    ]
    static let usage =
        "{status | ping | list_queues}, or for amqp-*: [--url URL] {-q|-r} QUEUE [-b BODY] [-c COUNT] [COMMAND]"

    func converse(_ call: Call) async throws -> Int32 {
        let isControl = call.name.hasPrefix("rabbitmq")
        let options = try Options(
            call.arguments,
            table: isControl
                ? "q,quiet s,silent"
                : "u,url= s,server= q,queue= r,routing-key= b,body= c,count= d,durable p,persistent",
            stopsAtOperand: true)
        var address = DataAddress(
            host: options["server"] ?? "localhost", port: 5672, user: "guest", password: "guest")
        address.read(options["url"] ?? "")
        let connection = try await address.connect(call) { _ in
            "Error: opening socket to \(address.host):\(address.port)"
        }
        defer { connection.close() }
        if isControl {
            return try await control(options.operand(0, "the command"), connection, call)
        }
        guard let queue = options["queue"] ?? options["routing-key"] else {
            throw AppletFailure("name a queue", showsUsage: true)
        }
        @discardableResult func ask(_ action: String, _ message: Value? = nil) async throws
            -> Value?
        {
            var request = address.login
            request["action"] = .string(action)
            request["queue"] = .string(queue)
            request["isDurable"] = .bool(options.has("durable"))
            request["body"] = message
            return try await connection.ask(request)["body"]
        }
        func bytes(of message: Value?) -> [UInt8] {
            (message?.string ?? message?.text("transient") ?? "").bytes
        }
        switch call.name {
        case "amqp-declare-queue":
            try await ask("declare")
            try await call.print(queue)
        case "amqp-publish":
            let text = options.has("body") ? options["body"] ?? "" : try await call.text(of: "-")
            try await ask(
                "publish", options.has("persistent") ? .string(text) : ["transient": .string(text)])
        case "amqp-get":
            guard let body = try await ask("get") else { return 2 }
            try await call.write(bytes(of: body))
        default:
            guard let handler = try? call.process.executable(for: options.operands) else {
                throw AppletFailure("name a command that reads each message")
            }
            for _ in 0..<max(0, Int(options["count"] ?? "") ?? .max) {
                var body = try await ask("get")
                while body == nil {
                    try await call.sleep(.seconds(1))
                    body = try await ask("get")
                }
                if try await call.process.start(
                    handler, input: FixedSource(call.simulation, bytes(of: body))
                ).wait() != 0 {
                    try await ask("requeue", body)
                    try await call.sleep(.seconds(1))
                }
            }
        }
        return 0
    }

    private func control(_ command: String, _ connection: Connection, _ call: Call) async throws
        -> Int32
    {
        let queues = try await connection.ask(["action": "list"])["queues"].object ?? Object()
        switch command {
        case "ping": try await call.print("Ping succeeded")
        case "status", "check_running", "check_port_connectivity":
            try await call.print(
                "RabbitMQ on node rabbit@\(call.process.machine.hostname) is fully booted and running"
            )
        case "list_queues":
            try await call.print(
                ["name\tmessages"] + queues.map { "\($0)\t\($1.array?.count ?? 0)" })
        default: throw AppletFailure.unsupported("the command \(command)")
        }
        return 0
    }
}
