import API
import Encoding
import Foundation
import Linux
import Machine
import Scenes
import Session
import UserFiles

/// Reads the objects of manifests, kustomizations and charts. It never writes to the user's files.
///
/// A kustomization or a chart is copied into a simulated machine, whose `kubectl` or `helm` renders it.
struct InputReader {
    /// Facts about the input files that the report mentions.
    struct Notes {
        /// The YAML and JSON files that were found in a folder but skipped, because they are not
        /// manifests.
        var otherFiles: [String] = []
        /// The charts and kustomizations that were found in subfolders. They are skipped unless the
        /// user names them on the command line.
        var nestedFolders: [String] = []
        var hasChart = false
        /// Whether any objects were rendered by Helm or Kustomize.
        var isRendered = false
    }

    /// An object, and the file, chart or kustomization that it comes from.
    struct Document {
        let value: Value
        let origin: String
    }

    /// The release name with which Helm charts are rendered.
    static let release = "app"
    private static let kustomizations = [
        "kustomization.yaml", "kustomization.yml", "Kustomization",
    ]
    private static let extensions = ["yaml", "yml", "json"]
    /// The folder on the simulated machine into which the user's files are copied. For example,
    /// `/home/ann/chart` is copied to `/srv/home/ann/chart`.
    private static let root = "/srv"
    private static let rendered = "/tmp/rendered.yaml"

    private let setup: Setup
    private var stage: Stage?
    private var read: Set<String> = []
    private var bytes = 0
    private(set) var objects: [Document] = []
    private(set) var notes = Notes()

    init(_ setup: Setup) throws(InputError) {
        self.setup = setup
        for path in setup.paths { try take(path) }
        stage?.session.shutDown()
        if !notes.hasChart, !(setup.valuesFiles + setup.settings).isEmpty {
            throw InputError(
                "--values and --set are for a chart, and no path is a folder with a Chart.yaml")
        }
    }

    private mutating func take(_ path: String) throws(InputError) {
        let name = URL(fileURLWithPath: path).lastPathComponent
        if (Self.kustomizations + ["Chart.yaml"]).contains(name), Self.exists(path) {
            let folder = String(path.dropLast(name.count))
            return try take(folder.isEmpty ? "." : folder)
        }
        if Self.exists(path + "/Chart.yaml") { return try takeChart(path) }
        if Self.kustomization(in: path) != nil {
            try copy(kustomization: path)
            return try render("kubectl kustomize \(Self.copied(path).asShellWord)", of: path)
        }
        if Self.isFolder(path) { return try takeFolder(path) }
        try add(documents(contents(of: path), from: path), from: path)
    }

    private mutating func takeFolder(_ folder: String) throws(InputError) {
        for path in Self.entries(of: folder) {
            if Self.exists(path + "/Chart.yaml") || Self.kustomization(in: path) != nil {
                notes.nestedFolders.append(path + "/")
            } else if Self.isFolder(path) {
                if read.insert(Self.copied(path)).inserted { try takeFolder(path) }
            } else if Self.extensions.contains(URL(fileURLWithPath: path).pathExtension) {
                let documents = try documents(contents(of: path), from: path)
                if documents.contains(where: Self.isMeantAsObject) {
                    try add(documents, from: path)
                } else if !documents.isEmpty {
                    notes.otherFiles.append(path)
                }
            }
        }
    }

    /// - Throws: If a document lacks `apiVersion` or `kind`. `kubectl apply` refuses such a file, too.
    private mutating func add(_ documents: [Value], from path: String) throws(InputError) {
        let origin = path == "-" ? "standard input" : path
        let values = documents.flatMap { $0["kind"] == "List" ? $0.list("items") : [$0] }
        for (index, value) in values.enumerated() {
            if let field = ["apiVersion", "kind"].first(where: { value[$0].string == nil }) {
                let name = value["metadata"]["name"].string.map { " (\($0))" } ?? ""
                throw InputError("\(origin): document \(index + 1)\(name) lacks \(field)")
            }
            objects.append(Document(value: value, origin: origin))
        }
    }

    /// Whether `document` looks like a Kubernetes object (possibly with a misspelled field) rather than a values file.
    private static func isMeantAsObject(_ document: Value) -> Bool {
        ["apiVersion", "kind", "metadata"].count { document[$0] != nil } >= 2
    }

    private func documents(_ bytes: [UInt8], from path: String) throws(InputError) -> [Value] {
        // Convert each lone CR to LF. CR LF is a single `Character`, so it stays as it is.
        let text = String(Manifest.text(of: bytes).map { $0 == "\r" ? "\n" : $0 })
        do { return try Manifest.documents(text) } catch { throw InputError("\(path): \(error)") }
    }

    // MARK: - Rendering

    private mutating func takeChart(_ folder: String) throws(InputError) {
        notes.hasChart = true
        for path in [folder] + setup.valuesFiles { try copy(path) }
        let values =
            setup.valuesFiles.map { " -f " + Self.copied($0).asShellWord }.joined()
            + setup.settings.map { " --set " + $0.asShellWord }.joined()
            + " --namespace " + setup.namespace.asShellWord
        try render(
            "helm template \(Self.release) \(Self.copied(folder).asShellWord) --no-hooks" + values,
            of: folder)
    }

    /// Copies a kustomization to the simulated machine, with each file and folder that it refers
    /// to.
    private mutating func copy(kustomization folder: String) throws(InputError) {
        guard let file = Self.kustomization(in: folder), !read.contains(Self.copied(file)) else {
            return
        }
        let text = try contents(of: file)
        try machine().put(text, at: Self.copied(file))
        // Take the part after the last `=`, because a ConfigMap or Secret generator lists its files
        // as `PATH` or `KEY=PATH`.
        let names = try documents(text, from: file).flatMap(Self.texts).compactMap {
            $0.split(separator: "=").last
        }
        for path in names.map({ folder + "/" + $0 }) where Self.exists(path) {
            if Self.isFolder(path) { try copy(kustomization: path) } else { try copy(path) }
        }
    }

    private static func texts(in value: Value) -> [String] {
        value.string.map { [$0] }
            ?? (value.array ?? value.object?.map(\.value) ?? []).flatMap(texts)
    }

    private mutating func copy(_ path: String) throws(InputError) {
        guard !read.contains(Self.copied(path)) else { return }
        guard Self.isFolder(path) else {
            let text = try contents(of: path)
            return try machine().put(text, at: Self.copied(path))
        }
        read.insert(Self.copied(path))
        for entry in Self.entries(of: path) { try copy(entry) }
    }

    private mutating func render(_ command: String, of path: String) throws(InputError) {
        notes.isRendered = true
        let stage = try machine()
        let result = stage.run("\(command) > \(Self.rendered)")
        guard result.exitCode == 0, let text = try? stage.session.master.files.read(Self.rendered)
        else {
            let message = result.output.joined(separator: "\n").replacing(
                Self.root + "/", with: "/")
            throw InputError(
                """
                \(path): \(message)
                If your own kubectl or helm renders it, pipe its output into: kubarium what-if -
                """)
        }
        try add(documents(text, from: path), from: path)
    }

    private mutating func machine() throws(InputError) -> Stage {
        if let stage { return stage }
        var small = setup
        small.chosenNodeCount = 1
        let made = try Stage(small)
        stage = made
        return made
    }

    // MARK: - The user's files

    private mutating func contents(of path: String) throws(InputError) -> [UInt8] {
        var contents: [UInt8]?
        do throws(FileProblem) {
            let limit = Defaults.bytes - bytes
            contents =
                path == "-"
                ? try LinuxComputer.read(descriptor: STDIN_FILENO, limit: limit)
                : try RealFile(path).read(limit: limit)
        } catch {
            if error != .tooBig { throw InputError("\(path) does not exist, or cannot be read") }
        }
        read.insert(Self.copied(path))
        guard let contents, read.count <= Defaults.files else {
            throw InputError(
                "what-if reads up to \(Defaults.files) files and \(Defaults.bytes >> 20) MiB; name only the folder with the manifests"
            )
        }
        bytes += contents.count
        return contents
    }

    /// Returns where the user's file `path` is copied to on the simulated machine.
    private static func copied(_ path: String) -> String {
        root + URL(fileURLWithPath: path).standardizedFileURL.path
    }

    /// Returns the entries of `folder` that are not hidden, sorted by name.
    private static func entries(of folder: String) -> [String] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.filter { !$0.hasPrefix(".") && $0 != "node_modules" }.sorted().map {
            Path.join(folder, $0)
        }
    }

    private static func kustomization(in folder: String) -> String? {
        kustomizations.map { folder + "/" + $0 }.first(where: exists)
    }

    private static func exists(_ path: String) -> Bool {
        FileManager.default.fileExists(atPath: path)
    }

    private static func isFolder(_ path: String) -> Bool { exists(path + "/.") }
}
