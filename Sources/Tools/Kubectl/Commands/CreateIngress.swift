import API

/// `create ingress`: each `--rule` maps a host and a path to a Service.
///
/// In `shop.example.com/cart*=cart:8080,tls=secret`, the `*` makes the path a prefix. `tls` enables TLS for the host,
/// using the certificate in the named Secret, if any.
enum CreateIngress {
    static let spec = CreateGenerators.generator(
        "ingress", aliases: ["ing"], summary: "Create an ingress with the specified name",
        resource: "ingresses.networking.k8s.io",
        flags: [
            .string("class"), .array("rule"), .string("default-backend"), .array("annotation"),
        ], failure: "failed to create ingress: "
    ) { (name, invocation) async throws(KubectlError) in
        let flags = invocation.flags
        var rules: [Rule] = []
        for text in flags.list("rule") { rules.append(try Rule(text)) }
        guard !rules.isEmpty || flags.string("default-backend") != nil else {
            throw .message(
                "not enough information provided: every ingress has to either specify a "
                    + "default-backend (which catches all traffic) or a list of rules (which catch "
                    + "specific paths)")
        }
        var object = CreateGenerators.object("networking.k8s.io/v1", "Ingress", name)
        object["metadata"]["annotations"] = try annotations(flags.list("annotation"))
        if let name = flags.string("class") { object["spec"]["ingressClassName"] = .string(name) }
        if let text = flags.string("default-backend") {
            object["spec"]["defaultBackend"] = try defaultBackend(text)
        }
        if !rules.isEmpty { object["spec"]["rules"] = hosts(rules) }
        object["spec"]["tls"] = certificates(rules)
        object["status"] = ["loadBalancer": [:]]
        return object
    }

    private struct Rule {
        var host: String
        var path: String
        var backend: Value
        var usesTLS = false
        var secret = ""

        init(_ text: String) throws(KubectlError) {
            let malformed = KubectlError.message(
                "rule \(text) is invalid and should be in format "
                    + "host/path=svcname:svcport[,tls[=secret]]")
            let parts = text.split(separator: ",", maxSplits: 1).map(String.init)
            let halves = (parts.first ?? "").split(separator: "=", maxSplits: 1).map(String.init)
            guard halves.count == 2, let slash = halves[0].firstIndex(of: "/"),
                let backend = CreateIngress.backend(halves[1])
            else { throw malformed }
            host = String(halves[0][..<slash])
            path = String(halves[0][slash...])
            self.backend = backend
            guard parts.count > 1 else { return }
            let words = parts[1].split(separator: "=", maxSplits: 1).map(String.init)
            guard words.first == "tls" else { throw malformed }
            usesTLS = true
            if words.count > 1 { secret = words[1] }
        }

        var value: Value {
            let isPrefix = path.hasSuffix("*")
            return [
                "backend": backend, "path": .string(isPrefix ? String(path.dropLast()) : path),
                "pathType": isPrefix ? "Prefix" : "Exact",
            ]
        }
    }

    /// Parses a backend such as `web:80` or `web:http`; nil for anything else.
    private static func backend(_ text: String) -> Value? {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 2, !parts[0].isEmpty, !parts[1].isEmpty else { return nil }
        let port: Value =
            Int64(parts[1]).map { ["number": .int($0)] } ?? ["name": .string(parts[1])]
        return ["service": ["name": .string(parts[0]), "port": port]]
    }

    private static func defaultBackend(_ text: String) throws(KubectlError) -> Value {
        guard let backend = backend(text) else {
            throw .message("default-backend should be in format servicename:serviceport")
        }
        return backend
    }

    private static func annotations(_ texts: [String]) throws(KubectlError) -> Value? {
        var annotations = Object()
        for text in texts {
            guard let equals = text.firstIndex(of: "=") else {
                throw .message("annotation \(text) is invalid and should be in format key=[value]")
            }
            annotations[String(text[..<equals])] = .string(
                String(text[text.index(after: equals)...]))
        }
        return annotations.isEmpty ? nil : .object(annotations)
    }

    /// Groups the rules by host, in the order of each host's first rule.
    private static func hosts(_ rules: [Rule]) -> Value {
        var hosts: [(name: String, paths: [Value])] = []
        for rule in rules {
            if let index = hosts.firstIndex(where: { $0.name == rule.host }) {
                hosts[index].paths.append(rule.value)
            } else {
                hosts.append((rule.host, [rule.value]))
            }
        }
        return .array(
            hosts.map { host in
                var value: Value = ["http": ["paths": .array(host.paths)]]
                if !host.name.isEmpty { value["host"] = .string(host.name) }
                return value
            })
    }

    /// The TLS entries. Each host appears once, with the first secret that was given for it.
    private static func certificates(_ rules: [Rule]) -> Value? {
        var known: Set<String> = []
        var entries: [Value] = []
        for rule in rules where rule.usesTLS && known.insert(rule.host).inserted {
            var entry: Value = [:]
            if !rule.host.isEmpty { entry["hosts"] = [.string(rule.host)] }
            if !rule.secret.isEmpty { entry["secretName"] = .string(rule.secret) }
            if entry != [:] { entries.append(entry) }
        }
        return entries.isEmpty ? nil : .array(entries)
    }
}
