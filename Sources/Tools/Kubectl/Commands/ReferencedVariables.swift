import API
import Encoding

/// Container environment variables that take their value from a ConfigMap key or a Secret key.
enum ReferencedVariables {
    /// The variables for `set env --from`: one for each key, or only for the keys that `--keys` names.
    ///
    /// Upstream: kubectl pkg/cmd/set/set_env.go RunEnv.
    static func wanted(_ invocation: Invocation) async throws(KubectlError) -> [Value] {
        let flags = invocation.flags
        let keys = flags.list("keys")
        let prefix = flags.string("prefix") ?? ""
        guard let from = flags.string("from") else {
            guard keys.isEmpty else {
                throw .message(
                    "when specifying --keys, a configmap or secret must be provided with --from")
            }
            return []
        }
        let selection = try await invocation.select(arguments: [from], orAll: true)
        if let error = KubectlError.all(selection.errors) { throw error }
        var variables: [Value] = []
        for info in selection.infos {
            guard ["ConfigMap", "Secret"].contains(info.mapping.kind) else {
                throw .message("unsupported resource specified in --from")
            }
            let field = info.mapping.kind == "Secret" ? "secretKeyRef" : "configMapKeyRef"
            for (key, _) in (info.object["data"].object ?? Object()).sorted
            where keys.isEmpty || keys.contains(key) {
                let name = try await variableName(of: key, invocation)
                var source: Value = [:]
                source[field] = ["name": .string(info.name), "key": .string(key)]
                variables.append(["name": .string(prefix + name), "valueFrom": source])
            }
        }
        return variables
    }

    /// Converts a key to a variable name: `db.host` becomes `DB_HOST`.
    private static func variableName(
        of key: String, _ invocation: Invocation
    ) async throws(KubectlError) -> String {
        let name = String(
            key.uppercased().map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" })
        if name != key {
            try await invocation.printError("Warning: key \(key) transferred to \(name)\n")
        }
        return name
    }

    /// Describes the source of a value, such as `configmap web, key host`.
    static func text(of source: Value) -> String {
        for (field, kind) in [("configMapKeyRef", "configmap"), ("secretKeyRef", "secret")] {
            guard let reference = source[field] else { continue }
            return "\(kind) \(reference["name"].string ?? ""), key \(reference["key"].string ?? "")"
        }
        if let path = source["fieldRef"]["fieldPath"].string { return "field path \(path)" }
        guard let resource = source["resourceFieldRef"] else { return "invalid valueFrom" }
        let container = resource["containerName"].string.map { $0 + "/" } ?? ""
        return "resource field \(container)\(resource["resource"].string ?? "")"
    }

    /// The value behind a key, for `--resolve`; nil for sources that only a running pod has.
    static func value(
        of source: Value, in namespace: String, _ invocation: Invocation
    ) async throws(KubectlError) -> String? {
        for (field, type) in [("configMapKeyRef", "configmaps"), ("secretKeyRef", "secrets")] {
            guard let reference = source[field], let key = reference["key"].string else { continue }
            let mapping = try await invocation.mapper().resource(named: type)
            let found = try await invocation.get(
                mapping, reference["name"].string ?? "", in: namespace)
            let text = found.object["data"][key].string
            guard type == "secrets", let text else { return text }
            return Base64.decode(text).map { String(decoding: $0, as: UTF8.self) }
        }
        return nil
    }
}
