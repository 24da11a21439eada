import API
import Encoding
import Machine

/// A host's kubeadm, kubelet and kubectl packages. Each has several versions, and can be held at its current version.
///
/// In the host's catalog, a program's name includes its version, as in `kubelet-v1.36.4`. For the version that the
/// default cluster uses, the name is just `kubelet`.
///
/// Differs: all versions of the package kubectl install the same program.
struct KubernetesPackages {
    static let names = ["kubeadm", "kubectl", "kubelet"]
    private static let holds = "/var/lib/dpkg/held"
    private let call: Call
    /// The versions in ascending order, without a leading `v`.
    private let versions: [String]

    /// Returns nil in a container.
    init?(_ call: Call) {
        let others = call.process.machine.programs.names.filter { $0.hasPrefix("kubeadm-v") }
        if others.isEmpty { return nil }
        self.call = call
        versions = (others + [Schema.kubernetesVersion]).map { String($0.drop { !$0.isNumber }) }
            .sorted()
    }

    /// The existing minor versions, such as `1.36`, in ascending order.
    var minors: [String] { Set(versions.map(Self.minor)).sorted() }

    private static func minor(of version: String) -> String {
        version.split(separator: ".").prefix(2).joined(separator: ".")
    }

    /// The versions that the host's repositories have.
    private var offered: [String] {
        let minors = AptSources(call.files).minors ?? minors.suffix(1)
        return versions.filter { minors.contains(Self.minor(of: $0)) }
    }

    /// Parses `kubeadm=1.36.4-1.1`, `kubeadm-1.36.*` or `kubeadm` into a package name and a version; nil if the package
    /// is not one of the three.
    static func parse(_ word: String) -> (name: String, version: String)? {
        guard let name = names.first(where: word.hasPrefix) else { return nil }
        let rest = word.dropFirst(name.count)
        guard rest.isEmpty || rest.first == "=" || rest.first == "-" else { return nil }
        return (name, String(rest.dropFirst().prefix { $0 != "-" && $0 != "*" }))
    }

    func installed(_ name: String) -> String? {
        guard let text = call.files.text("/usr/bin/" + name) else { return nil }
        if name == "kubectl" { return versions.last }
        return versions.first { text.hasSuffix("-v\($0)\n") }
            ?? String(Schema.kubernetesVersion.dropFirst())
    }

    /// The newest version that begins with `wanted`.
    ///
    /// - Throws: If the repositories have none.
    func newest(_ name: String, _ wanted: String) throws -> String {
        guard let version = offered.last(where: { $0.hasPrefix(wanted) }) else {
            throw AppletFailure(
                offered.isEmpty
                    ? "Unable to locate package \(name)"
                    : "Version '\(wanted)' for '\(name)' was not found; there are "
                        + offered.joined(separator: ", "), status: 100)
        }
        return version
    }

    /// The version that `install` would take.
    ///
    /// - Throws: The reason why the package cannot be installed.
    @discardableResult
    func check(_ name: String, _ wanted: String) throws -> String {
        let version = try newest(name, wanted)
        if name != "kubectl", installed(name) ?? version != version, held.contains(name),
            !call.arguments.contains("--allow-change-held-packages")
        {
            throw AppletFailure(
                "\(name) is held; release it with: apt-mark unhold \(name)", status: 100)
        }
        return version
    }

    /// - Throws: If apt would refuse `NAME=VERSION`. apt needs the full version, as in
    ///   `1.36.4-1.1`, or a pattern.
    func checkVersion(in word: String, mayDowngrade: Bool) throws {
        guard let (name, wanted) = Self.parse(word), let (_, text) = word.halves(at: "=") else {
            return
        }
        guard text.hasSuffix("*") || text == wanted + "-1.1" else {
            throw AppletFailure(
                "Version '\(text)' for '\(name)' was not found; see: apt-cache madison \(name)",
                status: 100)
        }
        if !mayDowngrade, name != "kubectl", let current = installed(name),
            try check(name, wanted) < current
        {
            throw AppletFailure(
                "Packages were downgraded and -y was used without --allow-downgrades.", status: 100)
        }
    }

    /// Installs the newest version that begins with `wanted`.
    func install(_ name: String, _ wanted: String) async throws {
        let version = try check(name, wanted)
        let isNew = installed(name) == nil
        guard name != "kubectl" || isNew else {
            return try await call.print(
                "kubectl stays Kubarium's built-in one, \(versions.last ?? "").")
        }
        guard installed(name) != version else {
            return try await call.print("\(name) is already the version \(version)-1.1.")
        }
        let program =
            call.process.machine.programs["\(name)-v\(version)"] == nil
            ? name : "\(name)-v\(version)"
        for path in ["/bin/", "/usr/bin/"].map({ $0 + name }) {
            try call.attempt(path) { () throws(FileError) in
                try call.files.put(path, "#!program \(program)\n", mode: 0o755)
            }
        }
        try await call.print("Setting up \(name) (\(version)-1.1) ...")
        if isNew { try await PackageManager.setUp(name, call) }
    }

    /// The installed packages that have a newer version in the repositories.
    var upgradable: [(name: String, from: String, to: String)] {
        Self.names.compactMap { name in
            guard let from = installed(name), let to = offered.last, from < to else { return nil }
            return (name, from, to)
        }
    }

    /// Installs the newest version of each package that is not held.
    func upgrade() async throws {
        let names = upgradable.map(\.name)
        let held = held
        let kept = names.filter(held.contains)
        if !kept.isEmpty {
            try await call.print(
                "The following packages have been kept back:\n  " + kept.joined(separator: " "))
        }
        for name in names where !held.contains(name) { try await install(name, "") }
        try await call.print(
            "\(names.count - kept.count) upgraded, 0 newly installed, 0 to remove and \(kept.count) not upgraded."
        )
    }

    /// Prints the versions of `name`, the newest first.
    func list(_ name: String) async throws {
        try await call.print(
            offered.reversed().map {
                "   \(name) | \($0)-1.1 | Kubarium" + ($0 == installed(name) ? " [installed]" : "")
            })
    }

    var held: [String] {
        (call.files.text(Self.holds) ?? "").parts(between: "\n", omittingEmpty: true)
    }

    func setHeld(_ name: String, _ isHeld: Bool) throws {
        let names = (held.filter { $0 != name } + (isHeld ? [name] : [])).sorted()
        try call.attempt(Self.holds) { () throws(FileError) in
            try call.files.put(Self.holds, names.map { $0 + "\n" }.joined())
        }
    }
}

/// `apt-mark` and `apt-cache`, for `KubernetesPackages`.
struct AptHelper: Applet {
    static let usage = "hold|unhold PACKAGE... | showhold | madison|policy PACKAGE..."
    static let names = ["apt-mark", "apt-cache"]

    func main(_ call: Call) async throws -> Int32 {
        let names = call.arguments.dropFirst()
        guard let packages = KubernetesPackages(call),
            names.allSatisfy(KubernetesPackages.names.contains)
        else {
            throw AppletFailure(
                "only kubeadm, kubectl and kubelet of a node have versions; see: apt-get list")
        }
        switch (call.name, call.arguments.first) {
        case ("apt-mark", "showhold"): try await call.print(packages.held)
        case ("apt-mark", "hold"), ("apt-mark", "unhold"):
            let holds = call.arguments[0] == "hold"
            for name in names {
                try packages.setHeld(name, holds)
                try await call.print(holds ? "\(name) set on hold." : "Canceled hold on \(name).")
            }
        case ("apt-cache", "madison"), ("apt-cache", "policy"):
            for name in names { try await packages.list(name) }
        default: throw AppletFailure("", showsUsage: true)
        }
        return 0
    }
}
