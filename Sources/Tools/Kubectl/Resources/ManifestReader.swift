import API
import CStandard
import Encoding

/// Reads the objects in the files that `-f` names.
///
/// A file that cannot be parsed stops everything; a document whose kind is not served is reported,
/// and the others are still processed.
struct ManifestReader {
    private let invocation: Invocation

    init(_ invocation: Invocation) { self.invocation = invocation }

    /// Set `toSend` if the objects will be sent: a `List` with an invalid item is then left out
    /// entirely.
    ///
    /// - Throws: If a file does not exist.
    func read(
        _ paths: [String], toSend: Bool = false
    ) async throws(KubectlError) -> ResourceSelection {
        if let folder = invocation.flags.string("kustomize") {
            guard paths.count == 1 else { throw .message("only one of -f or -k can be specified") }
            return try await read(
                [(folder, Array(Kustomizer.yaml(of: folder, invocation).utf8))], toSend: toSend)
        }
        var files: [File] = []
        for path in paths { files += try await self.files(of: path) }
        return try await read(files, toSend: toSend)
    }

    /// Reads objects from texts in memory. Each text has a name for error messages.
    func read(
        _ files: [File], toSend: Bool = false
    ) async throws(KubectlError) -> ResourceSelection {
        var selection = ResourceSelection()
        var documents: [(value: Value, source: String)] = []
        for file in files {
            let (values, failure) = Formats.readable(file.bytes)
            if let failure {
                selection.errors.append(.message("error parsing \(file.name): \(failure)"))
            }
            for value in values {
                guard let items = Self.items(of: value) else {
                    documents.append((value, file.name))
                    continue
                }
                if toSend, invocation.validatesStrictly,
                    let complaint = Self.complaint(about: items)
                {
                    selection.errors.append(Self.invalid(complaint, file.name))
                } else {
                    documents += items.map { ($0, file.name) }
                }
            }
        }
        for document in documents {
            do {
                selection.infos.append(try await info(document.value, document.source))
            } catch {
                selection.errors.append(error)
            }
        }
        selection.isSingular = documents.count == 1
        try keepSelected(&selection)
        return selection
    }

    /// With `-l`, keeps only the objects whose labels match.
    private func keepSelected(_ selection: inout ResourceSelection) throws(KubectlError) {
        guard let text = invocation.objectSelector, !text.isEmpty else { return }
        let selector: Selector
        do { selector = try Selector(parsing: text) } catch { throw .message("\(error)") }
        selection.infos.removeAll {
            !selector.matches($0.object["metadata"]["labels"].stringMap ?? [:])
        }
    }

    // MARK: - Files

    typealias File = (name: String, bytes: [UInt8])

    /// The contents of one file, or of standard input.
    func bytes(of path: String) async throws(KubectlError) -> [UInt8] {
        path == "-" ? try await invocation.readInput() : try bytes(path)
    }

    func files(of path: String) async throws(KubectlError) -> [File] {
        if path == "-" { return [("STDIN", try await invocation.readInput())] }
        if path.hasPrefix("http://") || path.hasPrefix("https://") {
            if let host = invocation.environment.host {
                return [(path, try await host.download(path))]
            }
            throw .message(
                "unable to read URL \(GoText.quoted(path)): this kubectl reads no manifests from the web"
            )
        }
        let environment = invocation.environment
        let absolute = environment.absolute(path)
        guard environment.files.exists(absolute) else {
            let matches = paths(matching: path)
            if matches.isEmpty { throw .message("the path \(GoText.quoted(path)) does not exist") }
            var found: [File] = []
            for match in matches { found += try await files(of: match) }
            return found
        }
        guard environment.files.isDirectory(absolute) else { return [(path, try bytes(path))] }
        return try manifests(in: path, depth: 0)
    }

    /// The sorted, existing paths that match a pattern such as `*.json`.
    private func paths(matching pattern: String) -> [String] {
        let environment = invocation.environment
        var found = [pattern.hasPrefix("/") ? "/" : ""]
        for part in pattern.parts(between: "/", omittingEmpty: true) {
            found = found.flatMap { folder in
                let names =
                    part.contains(where: "*?[".contains)
                    ? ((try? environment.files.list(environment.absolute(folder + "."))) ?? [])
                        .sorted().filter { fnmatch(part, $0, 0) == 0 }
                    : [part]
                return names.map { folder + $0 + "/" }
            }
        }
        return found.map { String($0.dropLast()) }.filter {
            $0 != pattern && !$0.isEmpty && environment.files.exists(environment.absolute($0))
        }
    }

    private func bytes(_ path: String) throws(KubectlError) -> [UInt8] {
        do {
            return try invocation.environment.files.read(invocation.environment.absolute(path))
        } catch {
            throw .message("open \(path): \(error)")
        }
    }

    /// The manifests in a directory, sorted by name. Subdirectories are included only with `-R`.
    private func manifests(in folder: String, depth: Int) throws(KubectlError) -> [File] {
        let environment = invocation.environment
        let names: [String]
        do { names = try environment.files.list(environment.absolute(folder)) } catch {
            throw .message("open \(folder): \(error)")
        }
        var found: [File] = []
        for name in names.sorted() {
            let path = folder.hasSuffix("/") ? folder + name : "\(folder)/\(name)"
            if environment.files.isDirectory(environment.absolute(path)) {
                guard invocation.flags.bool("recursive"), depth < 32 else { continue }
                found += try manifests(in: path, depth: depth + 1)
            } else if [".yaml", ".yml", ".json"].contains(where: name.hasSuffix) {
                found.append((path, try bytes(path)))
            }
        }
        if found.isEmpty, depth == 0 {
            throw .message(
                "error reading [\(folder)]: recognized file extensions are [.json .yaml .yml]")
        }
        return found
    }

    // MARK: - Objects

    /// The items of a `List`; nil for another object.
    static func items(of value: Value) -> [Value]? {
        value["kind"].string?.hasSuffix("List") == true ? value["items"].array : nil
    }

    /// What is wrong with any of the objects in a `List`; nil if nothing is.
    private static func complaint(about items: [Value]) -> String? {
        var complaints: [String] = []
        for item in items {
            var validation = ObjectValidation()
            if let complaint = complaint(about: item) {
                complaints.append(complaint)
            } else {
                validation.check(item)
                complaints += validation.errors
            }
        }
        return complaints.count > 1
            ? "[" + complaints.joined(separator: ", ") + "]" : complaints.first
    }

    private func info(_ value: Value, _ source: String) async throws(KubectlError) -> ResourceInfo {
        try validate(value, source)
        let kind = GroupVersionKind(
            apiVersion: value["apiVersion"].string ?? "", kind: value["kind"].string ?? "")
        let metadata = value["metadata"]
        let name = metadata["name"].string ?? ""
        let given = metadata["namespace"].string ?? ""
        // With `--local` no server is asked, so any kind is accepted, and no namespace is added.
        if invocation.flags.bool("local") {
            let mapping = ResourceMapping(withoutServer: kind, isNamespaced: !given.isEmpty)
            return ResourceInfo(
                mapping: mapping, namespace: given, name: name, object: value, source: source)
        }
        guard let mapping = try await invocation.mapper().resource(for: kind) else {
            throw .message(
                "resource mapping not found for name: \(GoText.quoted(name)) namespace: \(GoText.quoted(given)) from"
                    + " \(GoText.quoted(source)): no matches for kind \(GoText.quoted(kind.kind)) in version"
                    + " \(GoText.quoted(kind.apiVersion))\nensure CRDs are installed first")
        }
        guard mapping.isNamespaced else {
            return ResourceInfo(
                mapping: mapping, namespace: "", name: name, object: value, source: source)
        }
        if let demanded = invocation.flags.string("namespace"), !given.isEmpty, given != demanded {
            throw Self.otherNamespace(given, than: demanded)
        }
        let namespace = given.isEmpty ? try invocation.namespace() : given
        var object = value
        object["metadata"]["namespace"] = .string(namespace)
        return ResourceInfo(
            mapping: mapping, namespace: namespace, name: name, object: object, source: source)
    }

    static func otherNamespace(_ given: String, than demanded: String) -> KubectlError {
        .message(
            "the namespace from the provided object \(GoText.quoted(given)) does not match the namespace"
                + " \(GoText.quoted(demanded)). You must pass '--namespace=\(given)' to perform this operation."
        )
    }

    /// Checks `value` for errors that do not depend on its kind. Returns the error, or nil if there is none.
    ///
    /// Upstream: kubectl pkg/validation schema.go; the server checks the fields themselves.
    static func complaint(about value: Value) -> String? {
        guard value.object != nil else { return "invalid object to validate" }
        let missing = ["apiVersion", "kind"].filter { (value[$0].string ?? "").isEmpty }
            .map { "\($0) not set" }
        return missing.count > 1 ? "[" + missing.joined(separator: ", ") + "]" : missing.first
    }

    private func validate(_ value: Value, _ source: String) throws(KubectlError) {
        guard let complaint = Self.complaint(about: value) else { return }
        if !invocation.validatesFiles {
            let text = JSONWriter.text(value, sortedKeys: true)
            throw .message(
                "unable to decode \(GoText.quoted(source)): Object 'Kind' is missing in '\(text)'")
        }
        throw Self.invalid(complaint, source)
    }

    private static func invalid(_ complaint: String, _ source: String) -> KubectlError {
        .message(
            "error validating \(GoText.quoted(source)): error validating data: \(complaint);"
                + " if you choose to ignore these errors, turn validation off with --validate=false"
        )
    }
}
