import API
import Encoding

/// Sends the changes from an editor to the server, as one patch for each object.
struct EditPatches {
    private let invocation: Invocation
    private let originals: [ResourceInfo]

    init(_ invocation: Invocation, _ originals: [ResourceInfo]) {
        self.invocation = invocation
        self.originals = originals
    }

    func send(_ edited: [ResourceInfo]) async throws(KubectlError) -> EditOutcome {
        var outcome = EditOutcome()
        for info in edited { try await send(info, &outcome) }
        return outcome
    }

    private func send(
        _ info: ResourceInfo, _ outcome: inout EditOutcome
    ) async throws(KubectlError) {
        let uid = info.object["metadata"]["uid"]
        guard let original = originals.first(where: { $0.object["metadata"]["uid"] == uid }) else {
            throw .message(
                "no original object found for &unstructured.Unstructured{Object:"
                    + "\(GoText.syntax(info.object))}")
        }
        var report = try Report(invocation)
        if original.object == info.object {
            return try await report.done(original.mapping, info.object, "skipped")
        }
        let (patch, type) = try Self.patch(from: original.object, to: info.object)
        if invocation.flags.bool("output-patch") {
            try await invocation.print("Patch: \(JSONWriter.text(patch, sortedKeys: true))\n")
        }
        let subresource = invocation.flags.string("subresource")
        let object: Value
        do {
            object = try await invocation.client().value(
                "PATCH", subresource.map { original.path($0) } ?? original.path,
                query: try invocation.changeQuery(manager: "kubectl-edit", validates: true),
                body: patch, contentType: type)
        } catch { return try await note(error, about: original, &outcome) }
        try await report.done(original.mapping, object, "edited")
    }

    /// The patch and its media type.
    ///
    /// - Throws: If the edit has changed the object's identity, such as its name.
    private static func patch(
        from original: Value, to edited: Value
    ) throws(KubectlError) -> (patch: Value, type: String) {
        let old = original.object ?? Object()
        let new = edited.object ?? Object()
        let kind = GroupVersionKind(
            apiVersion: old["apiVersion"].string ?? "", kind: old["kind"].string ?? "")
        let type = Schema.shared.type(of: kind)
        let patch: Object
        do {
            patch =
                type == nil
                ? MergePatch.create(from: old, to: new)
                : try StrategicDiff(schema: Schema.shared).create(from: old, to: new, type: type)
        } catch { throw .server(error) }
        if patch["apiVersion"] != nil || patch["kind"] != nil || patch["metadata"]["name"] != nil {
            throw .message("At least one of apiVersion, kind and name was changed")
        }
        return (.object(patch), type == nil ? MediaType.mergePatch : MediaType.strategicMergePatch)
    }

    /// Prints the server's error, and records it in `outcome`.
    private func note(
        _ error: KubectlError, about info: ResourceInfo, _ outcome: inout EditOutcome
    ) async throws(KubectlError) {
        guard case .server(let status) = error else { throw error }
        let name = "\(info.mapping.resourceName) \(info.quotedName)"
        switch status.reason {
        case .invalid:
            let causes = status.details?.causes ?? []
            outcome.complaints.append(
                EditComplaint(
                    invalid: info, causes.map { "\($0.field ?? ""): \($0.message)" }))
            try await invocation.printError("error: \(name) is invalid\n")
        case .notFound:
            outcome.missing += 1
            try await invocation.printError(
                "error: \(name) could not be found on the server\n")
        default:
            outcome.refused += 1
            try await invocation.printError(
                "error: \(name) could not be patched: \(status.message)\n")
        }
    }
}

extension GoText {
    /// Formats a decoded JSON value as Go's `%#v` does: `map[string]interface {}{"a":1}`.
    static func syntax(_ value: Value) -> String {
        switch value {
        case .null: "interface {}(nil)"
        case .string(let text): quoted(text)
        case .array(let items):
            "[]interface {}{" + items.map(syntax).joined(separator: ", ") + "}"
        case .object(let object):
            "map[string]interface {}{"
                + object.sorted.map { "\(quoted($0.name)):\(syntax($0.value))" }
                .joined(separator: ", ") + "}"
        default: plain(value)
        }
    }
}
