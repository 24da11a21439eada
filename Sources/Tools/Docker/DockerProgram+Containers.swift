import API
import ContainerRuntime
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// The commands for containers.
extension DockerProgram {
    /// Runs a container command and returns its exit code; nil if `command` is not one.
    func onContainers(_ command: String, _ words: ArraySlice<String>, _ call: Call) async throws
        -> Int32?
    {
        let syntax = [
            "run":
                "d,detach i,interactive t,tty rm name= p,publish= e,env= v,volume= w,workdir= u,user= entrypoint= network= P,publish-all restart=",
            "ps": "a,all q,quiet format=", "logs": "f,follow n,tail=",
            "exec": "i,interactive t,tty", "stop": "", "kill": "", "rm": "f,force",
        ]
        guard
            let options = try syntax[command].map({
                try Options(words, table: $0, stopsAtOperand: ["run", "exec"].contains(command))
            })
        else { return nil }
        func container() throws -> CRI.ContainerStatus {
            try engine.container(options.operand(0, "the container's name"))
        }
        switch command {
        case "run": return try await run(options, call)
        case "ps":
            let rows = engine.runtime.containers(ofPod: nil).reversed().filter {
                options.has("all") || $0.state == .running
            }.map(row)
            try await print(
                rows, columns: ["ID", "Image", "Status", "Ports", "Names"], of: "CONTAINER",
                options, call)
        case "logs":
            guard let log = engine.runtime.log(try container().id) else { break }
            for entry in log.entries().suffix(max(0, Int(options["tail"] ?? "") ?? .max)) {
                try await
                    (entry.stream == .standardError ? call.process.error : call.process.output)
                    .write(entry.bytes)
            }
            if options.has("follow") { _ = try await attach(container(), call) {} }
        case "exec":
            let child = try engine.runtime.exec(
                container().id, Array(options.operands.dropFirst()), streams: call.process.streams)
            defer { child.signal(.hangUp) }
            return try await child.wait()
        default:
            for (name, container) in zip(
                options.operands, try options.operands.map(engine.container))
            {
                if command == "rm", container.state == .running, !options.has("force") {
                    throw AppletFailure(
                        "cannot remove container \"\(name)\": stop it first, or use rm -f")
                }
                await engine.runtime.stopContainer(
                    container.id, gracePeriod: .seconds(command == "stop" ? 10 : 0))
                if command == "rm" { await engine.remove(sandbox: container.sandboxID) }
                try await call.print(name)
            }
        }
        return 0
    }

    func describe(_ container: CRI.ContainerStatus) -> Value {
        var ports: Value = [:]
        for mapping in engine.sandbox(of: container)?.config.portMappings ?? [] {
            ports["\(mapping.containerPort)/tcp"] = [
                [
                    "HostIp": "",
                    "HostPort": .string(
                        String("\(mapping.frontend)".split(separator: ":").last ?? "")),
                ]
            ]
        }
        return [
            "HostConfig": ["PortBindings": ports], "Id": .string(container.id),
            "Name": .string("/" + container.name),
            "Config": ["Image": .string(container.requestedImage)],
            "State": [
                "Status": .string("\(container.state)"),
                "Running": .bool(container.state == .running),
                "ExitCode": Value(count: container.exitCode),
            ],
            "NetworkSettings": [
                "Ports": ports,
                "IPAddress": .string(
                    engine.sandbox(of: container)?.addresses.first?.description ?? ""),
            ],
        ]
    }

    private func row(_ container: CRI.ContainerStatus) -> [String: String] {
        let ports =
            engine.sandbox(of: container)?.config.portMappings.map {
                "\($0.frontend)->\($0.containerPort)/tcp"
            } ?? []
        let seconds = container.createdAt.duration(to: engine.host.simulation.now).components
            .seconds
        let status =
            container.state == .running
            ? "Up \(seconds) seconds"
            : container.state == .created ? "Created" : "Exited (\(container.exitCode))"
        return [
            "ID": String(container.id.prefix(12)), "Image": container.requestedImage,
            "Status": status, "Ports": ports.joined(separator: ", "), "Names": container.name,
        ]
    }

    private func run(_ options: Options, _ call: Call) async throws -> Int32 {
        if let network = options["network"], !["host", "bridge"].contains(network) {
            throw AppletFailure.unsupported("the network \(network)")
        }
        if let policy = options["restart"], policy != "no" {
            try await call.warn("--restart=\(policy) has no effect: Kubarium does not restart it")
        }
        var ports = try options.all("publish").map { text in
            let numbers = text.prefix { $0 != "/" }.split(separator: ":").suffix(2).compactMap {
                UInt16($0)
            }
            guard numbers.count == 2, options["network"] != "host" else {
                throw AppletFailure("write -p HOSTPORT:CONTAINERPORT, without --network host")
            }
            return (Int(numbers[0]), Int(numbers[1]))
        }
        let config = try await configuration(options, call)
        if options.has("publish-all"), options["network"] != "host" {
            let exposed = try engine.runtime.local(config.image).config.ports
            ports += zip(engine.freePorts, exposed.filter { !ports.map(\.1).contains($0) })
        }
        let container = try await engine.create(
            config, ports: ports,
            usesHostNetwork: options["network"] == "host")
        let isDetached = options.has("detach")
        let removes = options.has("rm")
        // The cleanup task runs even if this process is killed.
        @discardableResult func cleanUp() -> Task<Void, Never> {
            call.simulation.spawn("docker") { [engine] in
                if isDetached { _ = try? await engine.wait(for: container) }
                await engine.runtime.stopContainer(container.id, gracePeriod: .zero)
                if removes { await engine.remove(sandbox: container.sandboxID) }
            }
        }
        defer { cleanUp() }
        if isDetached {
            try await engine.start(container)
            return try await call.succeed(container.id)
        }
        let code = try await attach(container, call) { try await engine.start(container) }
        await cleanUp().value
        return code
    }

    private func configuration(_ options: Options, _ call: Call) async throws
        -> CRI.ContainerConfig
    {
        let image = try await engine.runtime.obtain(options.operand(0, "the image's name"))
        let name =
            options["name"]
            ?? "\(Path.name(image.reference.repository))_\(call.simulation.random("docker").nameSuffix())"
        var config = CRI.ContainerConfig(name: name, image: image.reference.familiar)
        config.command = options.all("entrypoint")
        config.arguments = Array(options.operands.dropFirst())
        config.environment = options.all("env").map {
            $0.halves(at: "=") ?? ($0, call.process.environment[$0] ?? "")
        }
        config.hasInput = options.has("interactive")
        config.hasTerminal = options.has("tty")
        config.workingDirectory = options["workdir"] ?? ""
        if let name = options["user"] {
            guard let user = UserDatabase(image.files).user(name) else {
                throw AppletFailure("unable to find user \(name)")
            }
            config.userID = user.id
            config.groupID = user.groupID
        }
        config.mounts = try (["/etc/hosts:/etc/hosts:ro"] + options.all("volume")).map { text in
            let parts = text.split(separator: ":").map(String.init)
            guard parts.count > 1 else { throw AppletFailure("write -v SOURCE:TARGET") }
            let source =
                parts[0].contains(where: "./".contains)
                ? call.process.resolve(parts[0]) : "/var/lib/docker/volumes/\(parts[0])/_data"
            if !call.files.exists(source) {
                try call.files.makeDirectory(source, withParents: true)
            }
            return CRI.Mount(
                parts[1], source: call.files, sourcePath: source, isReadOnly: parts.last == "ro")
        }
        return config
    }

    /// Connects the container to this process's streams, calls `start`, and waits until the container ends.
    private func attach(
        _ container: CRI.ContainerStatus, _ call: Call, start: () async throws -> Void
    ) async throws -> Int32 {
        let console = try engine.runtime.console(container.id)
        let process = call.process
        let leave: () -> Void
        if let inner = console.terminal, let outer = process.streams.terminal,
            process.streams.isOutputTerminal
        {
            leave = inner.attach(outer)
        } else {
            let token = console.attach(output: process.output, error: process.error)
            let typing = call.simulation.spawn("docker stdin") {
                guard let pipe = console.input else { return }
                while let bytes = try? await process.input.read(upTo: 4096),
                    (try? await pipe.write(bytes)) != nil
                {}
                pipe.closeWriting()
            }
            leave = {
                console.detach(token)
                typing.cancel()
            }
        }
        defer { leave() }
        try await start()
        return try await engine.wait(for: container)
    }
}
