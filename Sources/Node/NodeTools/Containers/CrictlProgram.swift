import API
import ContainerRuntime
import Encoding
import Machine
import Simulation
import Template
import Userland

/// `crictl`: asks the node's container runtime directly, even while the API server is down.
///
/// Upstream: kubernetes-sigs/cri-tools cmd/crictl.
/// Differs: `crictl inspect` shows a container's status, PID and arguments, without the OCI spec.
struct CrictlProgram: Applet {
    static let usage = """
        COMMAND
          ps [-a] [-q] [--name TEXT] [--pod ID] [--namespace NAME] [--state STATE] [-o json|yaml]
          pods [-q] [--name TEXT] [--namespace NAME] | stopp ID | rmp ID
          logs [-f] [-p] [--tail N] ID | exec [-it] ID COMMAND | stop ID | rm ID
          inspect [-o json|yaml|go-template] [--template TEXT] ID
          images [-q] | pull IMAGE | rmi IMAGE | rmi --prune | stats | info | version
        """

    let runtime: NodeRuntime

    func main(_ call: Call) async throws -> Int32 {
        let global = try Options(
            call.arguments, "r:h", long: ["runtime-endpoint": "r", "help": "h"],
            stopsAtOperand: true)
        guard let verb = global.operands.first else {
            throw AppletFailure("", status: global.has("h") ? 0 : 1, showsUsage: true)
        }
        let isLogs = verb == "logs"
        let options = try Options(
            Array(global.operands.dropFirst()), "aqfitN:S:s:T:Po:G:" + (isLogs ? "p" : "p:"),
            long: [
                "all": "a", "quiet": "q", "follow": "f", "force": "f", "name": "N",
                (isLogs ? "previous" : "pod"): "p",
                "namespace": "S", "state": "s", "tail": "T", "prune": "P", "output": "o",
                "template": "G",
            ],
            stopsAtOperand: verb == "exec")
        TypedWork.noteSubcommand([verb])
        do {
            guard runtime.isServing else { throw CRI.Failure(.unknown, NodeRuntime.dialError()) }
            return try await run(verb, options, call)
        } catch let failure as CRI.Failure {
            return try await call.fail("FATA[0000] \(failure)")
        } catch let error as TemplateError {
            return try await call.fail("FATA[0000] \(error)")
        }
    }

    private func run(_ verb: String, _ options: Options, _ call: Call) async throws -> Int32 {
        let namePattern = options["N"].flatMap(TextPattern.init)
        if let text = options["N"], namePattern == nil {
            return try await call.fail("FATA[0000] error parsing regexp: `\(text)`")
        }
        let tables = CrictlTables(
            runtime: runtime, options: options, now: call.simulation.now, namePattern: namePattern)
        var formats = ["json": true, "yaml": true, "table": false]
        if ["inspect", "info"].contains(verb) { formats["go-template"] = true }
        if try options.choice("o", formats) == true,
            tables.rows(of: verb) != nil
        {
            guard verb == "ps" else { throw AppletFailure.unsupported("-o for \(verb)") }
            try await print(
                [
                    "containers": .array(
                        try tables.containerIDs.map {
                            summary(of: try runtime.container(withPrefix: $0))
                        })
                ], options, call)
            return 0
        }
        if let rows = tables.rows(of: verb) {
            try await call.printTable(rows, minimumWidth: 20, padding: 3)
            return 0
        }
        switch verb {
        case "version":
            try await call.print([
                "Version:  0.1.0", "RuntimeName:  containerd",
                "RuntimeVersion:  v\(runtime.version)", "RuntimeApiVersion:  v1",
            ])
        case "info": try await print(info, options, call)
        case "exec":
            return try await runtime.run(
                Array(options.operands.dropFirst().drop { $0 == "--" }),
                in: options.operands.first ?? "", for: call)
        case "rmi" where options.has("P"):
            let used = Set(runtime.containers(ofPod: nil).map(\.image))
            for image in runtime.images() where !used.contains(image.image) {
                try await run(verb, on: image.image, options, call)
            }
        case "logs", "inspect", "stop", "rm", "stopp", "rmp", "pull", "rmi":
            guard !options.operands.isEmpty else {
                throw CRI.Failure(.unknown, "ID cannot be empty")
            }
            for operand in options.operands { try await run(verb, on: operand, options, call) }
        default: throw AppletFailure.unsupported("the command \(verb)")
        }
        return 0
    }

    private func run(_ verb: String, on operand: String, _ options: Options, _ call: Call)
        async throws
    {
        switch verb {
        case "logs":
            let container = try runtime.container(withPrefix: operand)
            try await showLog(
                of: options.has("p") ? predecessor(of: container) : container, options, call)
        case "inspect":
            try await print(description(of: runtime.container(withPrefix: operand)), options, call)
        case "stop", "rm":
            let container = try runtime.container(withPrefix: operand)
            if verb == "rm", container.state == .running, !options.has("f") {
                throw CRI.Failure(
                    .unknown, "container \"\(operand)\" is running, please stop it first")
            }
            await runtime.stopContainer(container.id, gracePeriod: .zero)
            if verb == "rm" { runtime.removeContainer(container.id) }
            try await call.print(operand)
        case "stopp", "rmp":
            guard
                let pod = runtime.podSandboxes(ofPod: nil).first(where: { $0.id.hasPrefix(operand) }
                )
            else {
                throw CRI.Failure(
                    .notFound, "an error occurred when try to find sandbox: not found")
            }
            if verb == "rmp", pod.isReady, !options.has("f") {
                throw CRI.Failure(
                    .unknown, "pod sandbox \"\(operand)\" is running, please stop it first")
            }
            await runtime.stopPodSandbox(pod.id)
            if verb == "rmp" { runtime.removePodSandbox(pod.id) }
            try await call.print("\(verb == "rmp" ? "Removed" : "Stopped") sandbox \(operand)")
        case "pull":
            try await call.print(
                "Image is up to date for sha256:"
                    + CrictlTables.hash(in: runtime.pullImage(operand).imageID))
        default:
            let byID = runtime.images().first {
                operand.count > 2 && CrictlTables.hash(in: $0.imageID).hasPrefix(operand)
            }
            guard let image = runtime.imageStatus(operand) ?? byID else {
                throw CRI.Failure(.unknown, "no such image \(operand)")
            }
            runtime.removeImage(image.image)
            try await call.print("Deleted: \(image.image)")
        }
    }

    /// The previous run of `container` in the same pod.
    private func predecessor(of container: CRI.ContainerStatus) throws -> CRI.ContainerStatus {
        var before = container
        before.attempt -= 1
        let path = runtime.logPath(of: before)
        guard
            let found = runtime.containers(ofPod: nil).first(where: {
                runtime.logPath(of: $0) == path
            })
        else {
            throw CRI.Failure(.unknown, "previous terminated container \(container.name) not found")
        }
        return found
    }

    private func showLog(of container: CRI.ContainerStatus, _ options: Options, _ call: Call)
        async throws
    {
        guard let log = runtime.log(container.id) else { return }
        TypedWork.noteRead(.file(path: "/var/log/pods" + runtime.logPath(of: container)))
        var next = log.end - (try options.number("T") ?? log.end)
        while true {
            try await call.write(
                log.entries(from: max(0, exchange(&next, with: log.end))).flatMap(\.bytes))
            try await call.flush()
            guard options.has("f"), !log.isClosed || next < log.end else { return }
            if next == log.end { try await log.waitForMore() }
        }
    }

    private var info: Value {
        let failure = runtime.networkFailure
        var network: Value = ["type": "NetworkReady", "status": .bool(failure == nil)]
        network["message"] = failure.map { .string("Network plugin returns error: \($0)") }
        var info: Value = [
            "status": ["conditions": [["type": "RuntimeReady", "status": true], network]]
        ]
        info["config"] = runtime.cgroupDriver.map {
            [
                "containerd": [
                    "runtimes": ["runc": ["options": ["SystemdCgroup": .bool($0 == .systemd)]]]
                ]
            ]
        }
        return info
    }

    private func description(of container: CRI.ContainerStatus) -> Value {
        let main = runtime.mainProcess(of: container.id)
        let pod = runtime.pod(of: container)
        var status = Value(stringMap: [
            "id": container.id,
            "state": "CONTAINER_" + CrictlTables.word(container.state).uppercased(),
            "imageRef": container.imageID,
            "reason": container.reason, "message": container.message,
            "logPath": "/var/log/pods" + runtime.logPath(of: container),
        ])
        for (name, instant) in [
            ("createdAt", container.createdAt), ("startedAt", container.startedAt),
            ("finishedAt", container.finishedAt),
        ] {
            status[name] = .string(
                instant.map { CivilTime($0).rfc3339(fractionDigits: 9) } ?? "0001-01-01T00:00:00Z")
        }
        status["exitCode"] = .int(Int64(container.exitCode))
        status["image"] = ["image": .string(container.image)]
        status["metadata"] = [
            "attempt": .int(Int64(container.attempt)), "name": .string(container.name),
        ]
        status["labels"] = Value(stringMap: [
            "io.kubernetes.container.name": container.name,
            "io.kubernetes.pod.name": pod?.name ?? "",
            "io.kubernetes.pod.namespace": pod?.namespace ?? "",
            "io.kubernetes.pod.uid": container.podUID,
        ])
        var info: Value = [
            "pid": .int(Int64(main?.hostID ?? 0)), "sandboxID": .string(container.sandboxID),
            "runtimeType": "io.containerd.runc.v2",
        ]
        info["runtimeSpec"] = main.map {
            ["process": ["args": .array($0.process.arguments.map(Value.string))]]
        }
        return ["info": info, "status": status]
    }

    /// The entry for a container in the output of `crictl ps -o json`.
    private func summary(of container: CRI.ContainerStatus) -> Value {
        let status = description(of: container)["status"]
        var summary: Value = [
            "podSandboxId": .string(container.sandboxID),
            "createdAt": .string(String(container.createdAt.nanosecondsSinceEpoch)),
        ]
        for name in ["id", "metadata", "image", "imageRef", "state", "labels"] {
            summary[name] = status[name]
        }
        return summary
    }

    private func print(_ value: Value, _ options: Options, _ call: Call) async throws {
        if options["o"] == "go-template" {
            var templates = TemplateSet()
            try templates.add(options["G"] ?? "", as: "output")
            return try await call.print(templates.render("output", value))
        }
        try await call.write(
            options["o"] == "yaml"
                ? YAMLWriter.write(value).bytes
                : JSONWriter.pretty(value, sortedKeys: true) + "\n".utf8)
    }
}
