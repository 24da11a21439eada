import API
import Simulation

/// What became of the objects in an edited file.
struct EditOutcome {
    /// The server's validation errors. The file is reopened with them.
    var complaints: [EditComplaint] = []
    /// The number of objects that the server refused because of a conflicting change or for another reason.
    var refused = 0
    /// How many objects are no longer there.
    var missing = 0
}

/// Opens a file in an editor repeatedly, until its contents are accepted or the user gives up.
///
/// ```
///   objects ──▶ file ──▶ editor ──▶ nothing changed ──▶ "Edit cancelled, no changes made."
///                ▲          │
///                │          ▼
///                └── invalid ── save ──▶ "deployment.apps/web edited"
/// ```
/// If the changes were not accepted, the file is kept and its path is printed.
struct EditSession {
    typealias Save = (_ edited: [ResourceInfo]) async throws(KubectlError) -> EditOutcome

    private let invocation: Invocation
    private let form: EditForm
    private let originals: [ResourceInfo]

    init(_ invocation: Invocation, _ form: EditForm, _ originals: [ResourceInfo]) {
        self.invocation = invocation
        self.form = form
        self.originals = originals
    }

    /// Lets the user edit the objects, and passes the result to `save`.
    func run(save: Save) async throws(KubectlError) {
        let editor = try FileEditor(invocation)
        let original = form.text(of: originals)
        var text = original
        var complaints: [EditComplaint] = []
        var last: (path: String, text: EditedText)?
        while true {
            let path: String
            let edited: EditedText
            do {
                path = try await editor.open(
                    form.file(text, complaints), suffix: form.isJSON ? ".json" : ".yaml")
                edited = EditedText(try editor.contents(of: path))
            } catch { throw try await keeping(last?.path, error) }
            if let last, last.text.says(theSameAs: edited) {
                let error = "Edit cancelled, no valid changes were saved."
                throw try await keeping(path, .message(error))
            }
            if let last { editor.remove(last.path) }
            do {
                complaints = try await take(edited, EditedText(Array(original.utf8)), path, save)
            } catch { throw try await keeping(path, error) }
            guard !complaints.isEmpty else { return editor.remove(path) }
            text = edited.text
            last = (path, edited)
        }
    }

    /// Prints the path of the file with the user's changes, if there is one.
    private func keeping(
        _ path: String?, _ error: KubectlError
    ) async throws(KubectlError) -> KubectlError {
        if case .exit = error { return error }
        if let path, invocation.environment.files.exists(path) {
            try await invocation.printError(
                "A copy of your changes has been stored to \"\(path)\"\n")
        }
        return error
    }

    // MARK: - Processing the edited file

    /// Applies the edited file. Returns the reasons to reopen it, or none if the edit is finished.
    private func take(
        _ edited: EditedText, _ original: EditedText, _ path: String, _ save: Save
    ) async throws(KubectlError) -> [EditComplaint] {
        if invocation.validatesFiles, let complaint = edited.complaint {
            return [try await invalid(complaint)]
        }
        if edited.says(theSameAs: original) {
            try await invocation.printError("Edit cancelled, no changes made.\n")
            return []
        }
        if edited.isEmpty {
            try await invocation.printError("Edit cancelled, saved file was empty.\n")
            return []
        }
        try requireNamespace(edited)
        let selection = try await ManifestReader(invocation).read([
            (name: "edited-file", bytes: Array(edited.text.utf8))
        ])
        if let error = KubectlError.all(selection.errors) { return [EditComplaint(syntax: error)] }
        let outcome = try await save(selection.infos.map(annotated))
        if outcome.refused > 0 {
            try await invocation.printError(
                "You can run `kubectl replace -f \(path)` to try this update again.\n")
            throw .exit(1)
        }
        if outcome.missing > 0 {
            try await invocation.printError(
                "The edits you made on deleted resources have been saved to \"\(path)\"\n")
            throw .exit(1)
        }
        return outcome.complaints
    }

    private func invalid(_ complaint: String) async throws(KubectlError) -> EditComplaint {
        let first = originals[0]
        try await invocation.printError(
            "error: \(first.mapping.resourceName) \(first.quotedName) is invalid\n")
        return EditComplaint(
            invalid: first,
            ["<nil>: Invalid value: \"The edited file failed validation\": \(complaint)"])
    }

    /// Throws if an edit has changed an object's namespace.
    private func requireNamespace(_ edited: EditedText) throws(KubectlError) {
        let namespace = try invocation.namespace()
        let values = Formats.readable(Array(edited.text.utf8)).values
        for value in values.flatMap({ $0["items"].array ?? [$0] }) {
            let given = value["metadata"]["namespace"].string ?? ""
            if !given.isEmpty, given != namespace {
                throw ManifestReader.otherNamespace(given, than: namespace)
            }
        }
    }

    /// The edited object, with its hidden `managedFields` restored and the requested annotations added.
    private func annotated(_ info: ResourceInfo) -> ResourceInfo {
        var info = info
        let uid = info.object["metadata"]["uid"]
        let original = originals.first { uid != nil && $0.object["metadata"]["uid"] == uid }
        if !form.showsManagedFields, let fields = original?.object["metadata"]["managedFields"] {
            info.object["metadata"]["managedFields"] = fields
        }
        if invocation.flags.bool("save-config") { info.object = LastApplied.added(to: info.object) }
        info.object = invocation.recorded(info.object)
        return info
    }
}
