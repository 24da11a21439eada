import API
import ContainerRuntime
import Encoding
import Machine
import Simulation
import Template
package import Userland

/// `docker`, `podman` and `nerdctl`.
package struct DockerProgram: Applet {
    package static let usage = """
        COMMAND
          build [-q] -t NAME [-f FILE] [--build-arg K=V] [--target STAGE] DIRECTORY
          images | pull NAME | push NAME | tag NAME NEW | rmi NAME | inspect NAME
          history [--no-trunc] NAME | save [-o FILE] NAME | load [-i FILE] | version
          login [-u USER] [SERVER] | logout [SERVER]
          save --format docker-archive|oci-archive, in podman only
          run [-ditP] [--rm] [--name NAME] [-p PORT:PORT] [-e K=V] [-v DIR:DIR] IMAGE [COMMAND]
          ps [-aq] | logs [-f] NAME | exec [-it] NAME COMMAND | stop NAME | rm [-f] NAME
        """

    let engine: DockerEngine

    /// The client of `engine`.
    package init(_ engine: DockerEngine) { self.engine = engine }

    package func main(_ call: Call) async throws -> Int32 {
        let global = try Options(
            call.arguments, table: "n,namespace= h,help v,version", stopsAtOperand: true)
        var words = global.operands[...]
        if global.has("version") || words.first == "version" {
            return try await call.succeed("\(call.name) version 0.0.0, built into Kubarium")
        }
        guard var command = words.popFirst() else {
            return try await call.succeed("Usage: \(call.name) \(help)")
        }
        if ["image", "container", "buildx"].contains(command), let next = words.popFirst() {
            command =
                ["image ls": "images", "image rm": "rmi", "container ls": "ps"][
                    "\(command) \(next)"] ?? next
        }
        do {
            if let code = try await onContainers(command, words, call) { return code }
            try await onImages(
                command, words,
                global["namespace"] == "k8s.io" ? engine.kubernetes : engine.runtime, call)
            return 0
        } catch let failure as CRI.Failure {
            throw AppletFailure("Error response from daemon: " + failure.message, status: 125)
        } catch let error as FileError { throw AppletFailure(error.text) } catch let error
            as TemplateError
        { throw AppletFailure(error.description) }
    }

    private func onImages(
        _ command: String, _ words: ArraySlice<String>, _ store: NodeRuntime, _ call: Call
    ) async throws {
        let syntax = [
            "build": "t,tag= f,file= build-arg= target= no-cache platform= q,quiet",
            "images": "q,quiet a,all format=", "pull": "q,quiet", "push": "tls-verify q,quiet",
            "tag": "",
            "rmi": "f,force", "inspect": "f,format=", "load": "i,input=",
            "save": "o,output=" + (call.name == "podman" ? " format=" : ""),
            "history": "no-trunc q,quiet format=",
            "login": "u,username= p,password= password-stdin", "logout": "",
        ]
        guard let options = try syntax[command].map({ try Options(words, table: $0) }) else {
            throw AppletFailure.unsupported("the command \(command)")
        }
        func name() throws -> String { try options.operand(0, "the image's name") }
        switch command {
        case "build": try await build(options, store, call)
        case "images": try await list(options, store, call)
        case "pull":
            try await call.print(
                (options.has("quiet") ? "" : "Status: Downloaded image for ")
                    + store.pullImage(name()).image)
        case "push":
            let image = try store.local(name())
            let registry = store.configuration.registry
            if registry.accepts(image.reference) {
                try RegistryLogins(call.process).checkPush(of: image.reference)
            }
            try registry.push(image)
            if options.has("quiet") { return try await call.print(image.reference.description) }
            try await call.print([
                "The push refers to repository [\(image.reference.repository)]",
                "\(image.reference.tag): digest: \(image.digest)",
            ])
        case "tag": try store.store(store.local(name()), as: options.operand(1, "the new name"))
        case "rmi":
            for image in try options.operands.map(store.local) {
                store.removeImage(image.reference.description)
                try await call.print(
                    "Untagged: " + ImageReference.familiar(image.reference.description))
            }
        case "inspect":
            let value =
                try (try? engine.container(name())).map(describe)
                ?? ImageArchive.describe(store.local(name()))
            try await call.print(
                options["format"].map { try format(value, $0) }
                    ?? String(decoding: JSONWriter.pretty([value], indent: 4), as: UTF8.self))
        case "history": try await showHistory(of: store.local(name()), options, call)
        case "save":
            let isOCI = try options.choice(
                "format", ["docker-archive": false, "oci-archive": true])
            let image = try store.local(name())
            let isPodman = call.name == "podman"
            let bytes =
                try isPodman && isOCI != true
                ? ImageArchive.pack(image) : OCIArchive.pack(image, forDocker: !isPodman)
            if let path = options["output"] {
                try call.save(bytes, as: path)
            } else if call.process.streams.isOutputTerminal {
                throw AppletFailure("refusing to save to a terminal; use -o FILE")
            } else {
                try await call.write(bytes)
            }
        case "load":
            let image = try ImageArchive.unpack(
                await call.content(options["input"] ?? "-"), call.simulation)
            store.store(image)
            try await call.print(
                "Loaded image: " + ImageReference.familiar(image.reference.description))
        case "logout":
            try RegistryLogins(call.process).set(isLoggedIn: false, at: options.operands.first)
            try await call.print("Removing login credentials")
        default:
            // Prompt although no password is checked. Otherwise a password typed from habit would run as a command.
            if options.has("username"), !options.has("password"), !options.has("password-stdin") {
                _ = try await call.process.streams.terminal?.readPassword(prompt: "Password: ")
            }
            try RegistryLogins(call.process).set(isLoggedIn: true, at: options.operands.first)
            try await call.print(
                "Login Succeeded. Kubarium's registries have no accounts, so you need no password here."
            )
        }
    }

    private func build(_ options: Options, _ store: NodeRuntime, _ call: Call) async throws {
        let context = call.process.resolve(
            try options.operand(0, "the directory, such as . for the current one,"))
        let files = ["Dockerfile", "Containerfile"].map { Path.join(context, $0) }
        var builder = ImageBuilder(
            call, store, context: context,
            given: Environment(options.all("build-arg").compactMap { $0.halves(at: "=") }),
            isQuiet: options.has("quiet"))
        let image = try await builder.build(
            call.text(of: options["file"] ?? files.first(where: call.files.exists) ?? files[0]),
            target: options["target"])
        try await call.print(
            options.has("quiet") ? image.digest : "Successfully built " + image.shortID)
        for tag in options.has("tag") ? options.all("tag") : ["untagged:" + image.shortID] {
            try store.store(image, as: tag)
            if !options.has("quiet") { try await call.print("Successfully tagged " + tag) }
        }
    }

    private func list(_ options: Options, _ store: NodeRuntime, _ call: Call) async throws {
        let rows = try store.images().map { try store.local($0.image) }.filter { image in
            options.operands.allSatisfy {
                ImageReference($0)?.repository == image.reference.repository
            }
        }.map {
            [
                "Repository": ImageReference.familiar($0.reference.repository),
                "Tag": $0.reference.tag, "ID": $0.shortID,
                "Size": GoNumber.fixed(Double($0.sizeBytes) / 1e6, digits: 1) + "MB",
            ]
        }
        try await print(
            rows, columns: ["Repository", "Tag", "ID", "Size"], of: "IMAGE", options, call)
    }

    /// Prints a table, or only the fields that `--quiet` or `--format` select.
    func print(
        _ rows: [[String: String]], columns: [String], of kind: String, _ options: Options,
        _ call: Call
    ) async throws {
        if let template = options["format"] ?? (options.has("quiet") ? "{{.ID}}" : nil) {
            return try await call.print(rows.map { try format(Value(stringMap: $0), template) })
        }
        let titles = ["ID": kind + " ID", "CreatedBy": "CREATED BY"]
        let table =
            [columns.map { titles[$0] ?? $0.uppercased() }]
            + rows.map { row in columns.map { row[$0] ?? "" } }
        try await call.printTable(table.map { $0.joined(separator: "\t") }, padding: 3)
    }

    private func format(_ value: Value, _ template: String) throws -> String {
        var set = TemplateSet(functions: ["json": .text(1) { JSONWriter.text(try $0[0].value()) }])
        try set.add(template, as: "format")
        return try set.render("format", value)
    }
}

extension Image {
    var shortID: String { String(digest.dropFirst(7).prefix(12)) }
}
