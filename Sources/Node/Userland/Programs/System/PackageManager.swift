import Simulation
import Machine

/// `apt-get`, `apt`, `yum`, `dnf` and `apk`: install the programs that Kubarium has.
///
/// Differs: package managers download nothing, and say so. Only kubeadm and kubelet change with the version that is installed, and
/// only Kubernetes' own packages need a repository.
package struct PackageManager: Applet {
    /// The name of the host program that installs a new package's services and other files.
    package static let setUpProgram = "postinst"
    package static let usage =
        "update | list | show PACKAGE... | install PACKAGE... | remove PACKAGE..."
    static let names = ["apt-get", "apt", "yum", "dnf", "apk"]

    /// The options in the first line have an effect. The others are ignored: Kubarium asks no questions,
    /// downloads nothing, and its packages have no dependencies, documentation or configuration files.
    private static let options = """
        upgradable only-upgrade allow-change-held-packages y,yes,assume-yes,assumeyes force-yes allow-downgrades
        q,quiet V,verbose-versions no-progress
        no-install-recommends no-install-suggests with-new-pkgs f,fix-broken auto-remove,autoremove best nobest allowerasing
        m,fix-missing,ignore-missing no-cache U,update-cache,update refresh allow-releaseinfo-change disableexcludes= enablerepo=
        allow-unauthenticated allow-untrusted nogpgcheck u,upgrade reinstall
        a,all-versions,showduplicates nodocs purge
        """

    /// The packages whose name differs from their programs' names. Each entry has the form `NAMES=PROGRAMS`.
    private static let contents = """
        dnsutils,bind-utils,bind-tools,bind9-dnsutils=dig,nslookup iputils,iputils-ping=ping
        iproute,iproute2=ip,ss net-tools=ifconfig,netstat,route procps,procps-ng=ps,top,free,watch
        netcat,netcat-openbsd,netcat-traditional,nmap-ncat=nc vim=vi gettext,gettext-base=envsubst
        mysql,mysql-client,default-mysql-client,mariadb-client,mariadb=mysql,mysqladmin,mysqldump
        postgresql-client,postgresql=psql,pg_isready redis,redis-tools=redis-cli
        mongodb-mongosh=mongosh amqp-tools=amqp-declare-queue,amqp-publish,amqp-get,amqp-consume
        docker.io,docker-ce=docker containerd.io=containerd etcd-client=etcdctl cri-tools=crictl
        ca-certificates,apt-transport-https,bash-completion,coreutils,tzdata,epel-release=
        runc,kubernetes-cni=
        """

    /// The programs of each package.
    private static let packages: [String: [String]] = contents.split(whereSeparator: \.isWhitespace)
        .reduce(into: [:]) { table, entry in
            guard let (names, programs) = entry.halves(at: "=") else { return }
            for name in names.split(separator: ",") {
                table[String(name)] = programs.split(separator: ",").map(String.init)
            }
        }

    private static let single = [
        "bash", "curl", "git", "haproxy", "helm", "jq", "kubectl", "nginx", "openssl", "stress",
        "sudo",
        "tree", "wget",
    ]

    /// Packages that installation guides require only for adding a repository and its key.
    private static let unneeded = [
        "gpg", "gnupg", "gnupg2", "gnupg-agent", "lsb-release", "software-properties-common",
        "yum-utils",
    ]

    /// Packages that installation guides require on a bare machine, because a real kubelet calls their programs.
    private static let aids = ["conntrack", "ebtables", "ethtool", "ipset", "socat"]

    package func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, table: Self.options)
        let words = options.operands
        guard let command = words.first else { throw AppletFailure("", showsUsage: true) }
        let versioned = KubernetesPackages(call)
        let named = words.dropFirst().compactMap(KubernetesPackages.parse)
        let hasSources = AptSources(call.files).minors != nil
        if command == "list", options.has("upgradable") {
            for (name, from, to) in hasSources ? versioned?.upgradable ?? [] : [] {
                try await call.print(
                    "\(name)/unknown \(to)-1.1 amd64 [upgradable from: \(from)-1.1]")
            }
            return 0
        }
        if ["list", "search"].contains(command), let versioned, !named.isEmpty {
            for package in named { try await versioned.list(package.name) }
            return 0
        }
        if ["list", "search"].contains(command) {
            try await call.print(
                (Self.packages.keys + Self.single).sorted().filter {
                    words.dropFirst().allSatisfy($0.contains)
                })
            return 0
        }
        if command == "show" {
            for package in words.dropFirst() { try await show(package, call) }
            return 0
        }
        guard call.process.machine.user.id == 0 else {
            throw AppletFailure("Permission denied: are you root?", status: 100)
        }
        switch command {
        case "install", "add":
            let mayDowngrade =
                !options.has("y") || ["allow-downgrades", "force-yes"].contains(where: options.has)
            for word in words.dropFirst() where call.name.hasPrefix("apt") {
                try versioned?.checkVersion(in: word, mayDowngrade: mayDowngrade)
            }
            for package in hasSources ? named : [] {
                try versioned?.check(package.name, package.version)
            }
            for word in words.dropFirst() {
                if options.has("only-upgrade"), try !isInstalled(word, call) {
                    try await call.print(
                        "Skipping \(word), it is not installed and only upgrades are requested.")
                } else {
                    try await install(word, call)
                }
            }
        case "update" where !named.isEmpty, "upgrade" where !named.isEmpty, "downgrade":
            for word in words.dropFirst() { try await install(word, call) }
        case "upgrade" where hasSources, "dist-upgrade" where hasSources,
            "full-upgrade" where hasSources:
            try await versioned?.upgrade()
        case "update" where hasSources:
            return try await AptSources(call.files).update(known: versioned?.minors ?? [], call)
        case "update", "upgrade", "makecache", "clean", "autoremove":
            try await call.print(
                "Nothing to do: Kubarium's packages are built in. See: \(call.name) list")
        case "remove", "purge", "del":
            for program in try words.dropFirst().flatMap({ try programs(of: $0, call) }) {
                for path in ["/bin/", "/usr/bin/"].map({ $0 + program })
                where call.files.exists(path) {
                    try call.attempt(path) { () throws(FileError) in try call.files.remove(path) }
                    try await call.print("Removed \(path)")
                }
            }
        default: throw AppletFailure.unsupported("the command \(command)")
        }
        return 0
    }

    /// Prints the version that `install` would choose. For a package without versions, prints its programs.
    private func show(_ package: String, _ call: Call) async throws {
        if let (name, wanted) = KubernetesPackages.parse(package),
            let versioned = KubernetesPackages(call)
        {
            return try await call.print([
                "Package: \(name)", "Version: \(try versioned.newest(name, wanted))-1.1", "",
            ])
        }
        let programs = try programs(of: package, call).joined(separator: ", ")
        try await call.print([
            "Package: \(package)",
            "Description: built into Kubarium" + (programs.isEmpty ? "" : ": " + programs), "",
        ])
    }

    private func programs(of package: String, _ call: Call) throws -> [String] {
        if package.contains("=") {
            throw AppletFailure(
                "choosing a version (\(package)) is not supported by Kubarium; leave it out",
                status: 100)
        }
        let programs = Self.packages[package] ?? [package]
        guard programs.allSatisfy({ call.process.machine.programs[$0] != nil }),
            MissingPrograms.advice[package] == nil
        else {
            call.simulation.gaps.note(.package(package), on: call.process.machine.hostname)
            throw AppletFailure(
                "Unable to locate package \(package); Kubarium has only those of: \(call.name) list",
                status: 100)
        }
        return programs
    }

    private func missingPrograms(of package: String, _ call: Call) throws -> [String] {
        try programs(of: package, call).filter { (try? call.process.executable(for: [$0])) == nil }
    }

    private func isInstalled(_ package: String, _ call: Call) throws -> Bool {
        try missingPrograms(of: KubernetesPackages.parse(package)?.name ?? package, call).isEmpty
    }

    private func install(_ package: String, _ call: Call) async throws {
        if let (name, version) = KubernetesPackages.parse(package),
            let versioned = KubernetesPackages(call)
        {
            return try await versioned.install(name, version)
        }
        if Self.aids.contains(package), AptSources(call.files).minors != nil,
            call.process.machine.programs[package] == nil || MissingPrograms.advice[package] != nil
        {
            return try await call.print(
                "Skipped \(package): it is not simulated, and Kubarium's kubelet works without it.")
        }
        guard !Self.unneeded.contains(package) else {
            return try await call.print(
                AptSources(call.files).minors != nil
                    ? "\(package) is already installed."
                    : "Skipped \(package): Kubarium's packages need no keys or repositories.")
        }
        let missing = try missingPrograms(of: package, call)
        guard !missing.isEmpty else {
            return try await call.print("\(package) is already installed.")
        }
        try call.attempt("/usr/bin") { () throws(FileError) in
            try call.files.install(missing, in: "/usr/bin")
        }
        try await call.print(
            "Installed \(package): Kubarium's built-in \(missing.joined(separator: ", ")).")
        try await Self.setUp(package, call)
    }

    /// Runs the host's post-installation program for `package`, if the host has one.
    static func setUp(_ package: String, _ call: Call) async throws {
        let machine = call.process.machine
        guard let program = machine.programs[setUpProgram] else { return }
        try await call.flush()
        _ = try await machine.processes.start(
            program, arguments: [setUpProgram, package], environment: call.process.environment,
            workingDirectory: "/", streams: call.process.streams, on: machine,
            parent: call.process.id
        ).wait()
    }
}
