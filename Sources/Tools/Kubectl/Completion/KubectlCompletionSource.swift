package import API
import Encoding

/// The cluster data that completion needs. It must be available without sending a request.
package protocol KubectlCompletionSource {
    /// The namespace to use if a command does not specify one.
    var namespace: String { get }

    /// The resources that the server serves, in discovery order.
    var resources: [APIResource] { get }

    /// The names of a resource's objects. `namespace` is ignored for cluster-scoped resources.
    func names(of resource: APIResource, in namespace: String) -> [String]

    /// The containers of a pod, or of a workload's template.
    func containers(of resource: APIResource, named name: String, in namespace: String) -> [String]

    /// The names in a list of the kubeconfig: `contexts`, `clusters`, `users`.
    func configured(_ list: String) -> [String]
}

/// The completions for the cursor position in a kubectl command line.
package enum KubectlOffer: Hashable, Sendable {
    /// Candidate words; the caller keeps those that start with the typed text.
    case words([String])
    case files
    /// A command in the container, after `--`.
    case command
}

/// The parts of a kubeconfig that completion needs.
package struct KubeconfigNames: Sendable {
    /// The namespace of the current context; `default` if it has none.
    package private(set) var namespace = "default"
    private var value = KubeconfigFile.empty

    /// Reads the files that `variables` name; `read` gives a file's contents, nil if there is none.
    package init(variables: [String: String], read: (String) -> [UInt8]?) {
        let files = Kubeconfig.candidates(variables).compactMap { path in
            read(path).flatMap { try? KubeconfigFile(path: path, bytes: $0) }
        }
        guard !files.isEmpty else {
            let file = KubeconfigResolution.serviceAccount + "/namespace"
            if let text = read(file) { namespace = Formats.text(text).trimmed }
            return
        }
        let config = Kubeconfig(files, path: "")
        value = config.value
        let context = config.entry("contexts", "context", named: config.currentContext)
        if let name = context["namespace"].string, !name.isEmpty { namespace = name }
    }

    /// The entry names in `list`, which is `contexts`, `clusters` or `users`.
    package func names(of list: String) -> [String] {
        value[list].array?.compactMap { $0["name"].string } ?? []
    }
}
