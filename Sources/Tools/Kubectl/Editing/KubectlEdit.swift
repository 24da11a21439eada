import API
import Simulation

/// `kubectl edit`: opens live objects in an editor, and sends the changes as patches.
///
/// Upstream: kubectl pkg/cmd/util/editor/editoptions.go.
enum KubectlEdit {
    static let spec = CommandSpec(
        "edit", summary: "Edit a resource on the server",
        flags: Invocation.fileFlags + Invocation.printFlags + [
            Invocation.validateFlag, Invocation.saveConfigFlag, Invocation.recordFlag,
            .string("field-manager"), .string("subresource"), .bool("output-patch"),
            Invocation.lineEndingsFlag,
        ], body: run)

    @Sendable static func run(_ invocation: Invocation) async throws(KubectlError) {
        let form = try EditForm(invocation)
        let selection = try await invocation.select(orAll: true)
        if let error = selection.errors.first { throw error }
        guard !selection.infos.isEmpty else { throw .message("edit cancelled, no objects found") }
        var originals = selection.infos
        if let subresource = invocation.flags.string("subresource") {
            for index in originals.indices {
                originals[index].object = try await invocation.client().value(
                    "GET", originals[index].path(subresource))
            }
        }
        let patches = EditPatches(invocation, originals)
        try await EditSession(invocation, form, originals).run {
            (edited) async throws(KubectlError) in
            try await patches.send(edited)
        }
    }

    /// `kubectl create --edit`: opens each object from the files in an editor before creating it.
    static func create(_ selection: ResourceSelection, _ invocation: Invocation)
        async throws(KubectlError)
    {
        let form = try EditForm(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            try await EditSession(invocation, form, [info]).run {
                (edited) async throws(KubectlError) in
                var report = try Report(invocation)
                for info in edited { try await KubectlCreate.create(info, &report, invocation) }
                return EditOutcome()
            }
        }
    }
}

/// How objects are written for an editor.
struct EditForm {
    let isJSON: Bool
    /// Whether `managedFields` is shown and can be edited.
    let showsManagedFields: Bool
    private let hasWindowsLines: Bool

    /// - Throws: If `-o` names a format that cannot be parsed back.
    init(_ invocation: Invocation) throws(KubectlError) {
        let output = invocation.flags.string("output") ?? ""
        guard ["", "json", "yaml"].contains(output) else {
            throw .message(
                "unable to match a printer suitable for the output format \"\(output)\","
                    + " allowed formats are: json,yaml")
        }
        isJSON = output == "json"
        showsManagedFields = invocation.flags.bool("show-managed-fields")
        hasWindowsLines = invocation.flags.bool("windows-line-endings")
    }

    /// Formats a single object by itself, and several objects as a `List`.
    func text(of infos: [ResourceInfo]) -> String {
        let objects = infos.map { info in
            var object = info.object
            if !showsManagedFields, object["metadata"]["managedFields"] != nil {
                object["metadata"]["managedFields"] = nil
            }
            return object
        }
        let list: Value = [
            "apiVersion": "v1", "items": .array(objects), "kind": "List", "metadata": [:],
        ]
        let value = objects.count == 1 ? objects[0] : list
        return isJSON ? Formats.json(value) : Formats.yaml(value)
    }

    /// The file's bytes: the comment header, then `text`. JSON gets no header.
    func file(_ text: String, _ complaints: [EditComplaint]) -> [UInt8] {
        let whole = (isJSON ? "" : EditComplaint.header(complaints)) + text
        return Array((hasWindowsLines ? whole.replacing("\n", with: "\r\n") : whole).utf8)
    }
}

extension Invocation {
    static let lineEndingsFlag = Flag.bool("windows-line-endings")
}
