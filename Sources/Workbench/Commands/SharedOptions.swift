package import Phrases
import SavedWork
import Tutor
import Grading
package import ArgumentParser
package import Cluster
import Foundation
package import Labs
import Migration
import Session
import UserFiles

/// Options that every command has.
package struct LanguageOptions: ParsableArguments {
    @Option(help: "Language of labs and messages: en or zh.")
    var lang: Language?

    package init() {}

    /// The language from `--lang`, or else from the environment's locale.
    package var language: Language { lang ?? Self.ofLocale }

    /// The language of the environment's locale; an empty variable counts as unset.
    static var ofLocale: Language {
        let variables = ProcessInfo.processInfo.environment
        let values = ["LC_ALL", "LC_MESSAGES", "LANG"].compactMap { variables[$0] }
        let locale = values.first { !$0.isEmpty } ?? ""
        return locale.hasPrefix("zh") ? .chinese : .english
    }

    package var texts: Texts { Texts(language) }

    /// The lab that an argument names, and the library that has it.
    func lab(_ word: String) throws(Failure) -> (library: LabLibrary, lab: Lab) {
        let (library, name) = try library(for: word)
        do { return (library, try library.lab(name)) } catch { throw Failure(error.description) }
    }

    /// Returns the library that has the lab `word`, and the lab's name in that library. `word` is a
    /// lab's number, name or folder, or a file that `record` wrote.
    func library(for word: String) throws(Failure) -> (library: LabLibrary, name: String) {
        let (library, names, _) = try labs(word)
        guard names.count == 1 else {
            throw Failure(
                "\(word) holds \(names.count) labs; name the folder of one, or see them with: kubarium course list \(word)"
            )
        }
        return (library, names[0])
    }

    /// Like `library(for:)`, but `word` may name a course. Also returns the errors in the course's list of labs.
    func labs(_ word: String) throws(Failure) -> (
        library: LabLibrary, names: [String], problems: [LabError]
    ) {
        if let file = LabLibrary.looseFile(for: word) {
            return (
                LabLibrary(
                    looseFile: file, language: language, formats: Migrator(),
                    environment: ProcessInfo.processInfo.environment),
                [LabLibrary.name(ofFile: file)], []
            )
        }
        let library = try library()
        // Never treat a number or a built-in lab's name as a folder.
        guard Int(word) == nil, !library.names.contains(word) else { return (library, [word], []) }
        var isFolder: ObjCBool = false
        let folder =
            FileManager.default.fileExists(atPath: word, isDirectory: &isFolder)
                && isFolder.boolValue
            ? word : library.courses.all.first { $0.name == word }?.folder.path
        guard let folder else { return (library, [word], []) }
        do { return try library.including(folder: folder) } catch {
            throw Failure(error.description)
        }
    }

    /// Resolves `word` for an author: inside a course's folder, the course's own labs take precedence.
    func authored(_ word: String, around path: String = ".") -> String {
        (try? library())?.folder(ofLab: word, around: path) ?? word
    }

    /// The labs of this installation.
    package func library() throws(Failure) -> LabLibrary {
        do {
            return try LabLibrary.find(
                language: language, formats: Migrator(),
                environment: ProcessInfo.processInfo.environment,
                executable: Bundle.main.executablePath ?? CommandLine.arguments[0],
                workingDirectory: FileManager.default.currentDirectoryPath)
        } catch { throw Failure(error.description) }
    }
}

extension Language: ExpressibleByArgument {}
extension Pace: ExpressibleByArgument {}

/// Options of commands that open a session.
package struct SessionOptions: ParsableArguments {
    @Option(help: "The seed: the same seed and the same input give the same screens.")
    package var seed: UInt64?

    @Option(help: "Clock mode: real, instant or step.")
    var pace: Pace?

    @Option(help: "Where etcd keeps its data; without it, in memory.", completion: .directory)
    var dataDir: String?

    @OptionGroup var store: StoreOptions

    @Option(
        help: "A folder that is mirrored in the master's home directory.", completion: .directory)
    package var workspace: String?

    @Option(
        help: """
            How many nodes the cluster has, the master included: 1 to 1000; 0 for a control plane. \
            With more than 50, the controllers may send 100 requests a second instead of 20 \
            (--kube-api-qps in /etc/kubernetes/manifests/kube-controller-manager.yaml).
            """
    )
    var nodes: Int?

    @Option(help: "How many members etcd has, each on a machine of its own if several: 1 to 7.")
    var etcdMembers: Int?

    @Option(
        help: ArgumentHelp(
            "Admission plugins to enable besides the default ones.",
            valueName: "names"))
    var enableAdmissionPlugins: String?

    @Option(
        help: ArgumentHelp(
            "Default admission plugins to disable.", valueName: "names"))
    var disableAdmissionPlugins: String?

    @Option(
        help: ArgumentHelp(
            "Add-ons to install at the start, such as default-storageclass; `addons` at the prompt lists them.",
            valueName: "names"))
    var addons: String?

    @Option(help: "The learner's name. The seed is derived from it and --class.")
    var learner: String?

    @Option(
        name: .customLong("class"),
        help: "The class word that the teacher gives out: see grade --seed-per-learner.")
    var classWord: String?

    package init() {}

    package func validate() throws {
        if (learner == nil) != (classWord == nil) {
            throw ValidationError("--learner and --class belong together")
        }
        if seed != nil, learner != nil {
            throw ValidationError("--seed and --learner exclude one another")
        }
        if dataDir != nil, store.store != nil {
            throw ValidationError("--data-dir and --store exclude one another")
        }
        if let refusal = Topology.refusal(nodeCount: nodes ?? 1, etcdMembers: etcdMembers ?? 1) {
            throw ValidationError("--" + refusal)
        }
        if let etcdMembers, etcdMembers > 1, store.store != nil {
            throw ValidationError("--etcd-members excludes --store")
        }
        if let problem = cluster.problem { throw ValidationError(problem) }
        if addons != nil, !topology.hasNodes { throw ValidationError("--addons needs nodes") }
    }

    /// The options that drills and exams reject, as listed in their help text and error message.
    static let clusterChoices =
        "--nodes, --etcd-members, --addons, --data-dir, --store and the admission plugins"

    /// - Throws: If any option configures the cluster, because the command named in `what` creates its own cluster.
    func requireOwnCluster(for what: String) throws {
        guard isKept || nodes != nil || etcdMembers != nil || !cluster.isEmpty else { return }
        throw ValidationError(
            "\(what) makes a cluster of its own: leave out \(Self.clusterChoices)")
    }

    var nodeCount: Int { topology.nodeCount }

    /// Whether the cluster outlives the session.
    var isKept: Bool { dataDir != nil || store.store != nil }

    /// Where the cluster's etcd keeps its data.
    package func storage() throws(Failure) -> ClusterStorage {
        if store.store != nil, let external = try ServerProgram.require().externalStore(store) {
            return .external(external)
        }
        return dataDir.map { .directory($0) } ?? .memory
    }

    /// The seed from `--learner` and `--class`, or from `--seed`. Nil means the lab's default seed.
    package var chosenSeed: UInt64? {
        if let learner, let classWord { return LearnerSeed(secret: classWord).seed(of: learner) }
        return seed
    }

    package var topology: Topology {
        cluster.applied(
            to: Topology(
                nodeCount: nodes ?? Topology.document.nodes.count, etcdMembers: etcdMembers ?? 1))
    }

    var cluster: ClusterOptions {
        var options = ClusterOptions()
        options.set(.addOns, to: addons)
        options.set(.enabledPlugins, to: enableAdmissionPlugins)
        options.set(.disabledPlugins, to: disableAdmissionPlugins)
        return options
    }

    /// Returns `recording` with these options applied, or nil if they ask for a different cluster.
    func continuing(_ recording: SessionRecording) -> SessionRecording? {
        var recording = recording
        recording.assume(cluster)
        let fits =
            chosenSeed ?? recording.seed == recording.seed
            && nodes ?? recording.nodeCount == recording.nodeCount
            && etcdMembers ?? recording.etcdMembers == recording.etcdMembers
            && (cluster.isEmpty || cluster == recording.options)
        return fits ? recording : nil
    }

    /// Like `continuing(_:)`, but throws instead of returning nil.
    ///
    /// - Throws: If the options ask for a different cluster than `recording` has.
    func requireContinuing(_ recording: SessionRecording) throws(Failure) -> SessionRecording {
        guard let fitting = continuing(recording) else {
            throw Failure(
                "a session goes on with the cluster that it began on; leave out --seed, --learner, --class, --nodes, --etcd-members, --addons and the admission plugins. "
                    + "To use one of these, such as a class word, begin the lab again without --continue or --attempt"
            )
        }
        return fitting
    }

    /// Opens the folder that `--workspace` names. The workspace excludes the folders that Kubarium itself writes to.
    func openWorkspace() throws(Failure) -> Workspace? {
        guard let workspace else { return nil }
        let state = StateFolder.path(environment: ProcessInfo.processInfo.environment)
        let own = [state, dataDir, StateOptions.spareRoot].compactMap(\.self)
        do { return try Workspace(path: workspace, ownFolders: own) } catch {
            throw Failure(error.description, code: 1)
        }
    }
}

/// Whether the learner's state is saved between runs.
struct StateOptions: ParsableArguments {
    @Flag(help: "Keep no progress, attempts or history between runs.")
    var noState = false

    /// The state folder. Nil if no state should be saved, or if no location is available.
    var folder: String? {
        noState ? nil : StateFolder.path(environment: ProcessInfo.processInfo.environment)
    }

    /// The fallback folder for proofs that cannot be written to the state folder.
    static var spareRoot: String { StateFolder.temporary("proofs") }

    var store: ProgressStore? {
        folder.map { ProgressStore(folder: $0, spareRoot: Self.spareRoot, formats: Migrator()) }
    }

    /// - Throws: If there is no `store`.
    func requiredStore() throws(Failure) -> ProgressStore {
        guard let store else { throw Failure("without state (--no-state) nothing is kept") }
        return store
    }
}

package enum StandardError {
    package static func write(_ text: String) {
        try? FileHandle.standardError.write(contentsOf: Data(text.utf8))
    }
}
