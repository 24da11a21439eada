import API
import ContainerRuntime
import Encoding
import Machine
import Userland

/// The registries that `docker login` has noted in `~/.docker/config.json`.
///
/// Differs: `docker login` asks for a password only after `-u`, and checks none. Registries other than the well-known public
/// ones accept a push without a login.
struct RegistryLogins {
    private static let dockerHub = "docker.io"
    /// The domains of the public registries, which accept no anonymous push.
    private static let publicDomains = [
        dockerHub, "ghcr.io", "quay.io", "gcr.io", "k8s.io", "pkg.dev", "gitlab.com", "azurecr.io",
        "amazonaws.com", "ecr.aws", "aliyuncs.com",
    ]

    private let files: FileSystem
    private let path: String

    init(_ process: Process) {
        files = process.files
        path = (process.environment["HOME"] ?? process.machine.user.home) + "/.docker/config.json"
    }

    private var configuration: Value { (try? JSONParser.parse(files.read(path))) ?? [:] }

    /// Records or removes the login at `server`, such as `https://ghcr.io`. Nil means Docker Hub.
    func set(isLoggedIn: Bool, at server: String?) throws {
        let address = server?.parts(between: "://").last ?? Self.dockerHub
        let host = String(address.prefix { $0 != "/" })
        let key = host.hasSuffix("." + Self.dockerHub) ? Self.dockerHub : host
        var configuration = configuration
        var logins: Value = configuration["auths"] ?? [:]
        logins[key] = isLoggedIn ? Value?.some([:]) : .none
        configuration["auths"] = logins
        try files.put(path, JSONWriter.text(configuration) + "\n")
    }

    /// - Throws: The registry's refusal if `image` is for a public registry at which the user has not logged in.
    func checkPush(of image: ImageReference) throws {
        let host = String(image.repository.prefix { $0 != "/" })
        let isPublic = Self.publicDomains.contains { host == $0 || host.hasSuffix("." + $0) }
        guard isPublic, configuration["auths"]?[host] == nil else { return }
        throw AppletFailure(
            "denied: requested access to the resource is denied; first type: docker login \(host)")
    }
}
