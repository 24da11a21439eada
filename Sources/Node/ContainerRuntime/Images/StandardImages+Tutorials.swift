import Machine
import Userland

/// The images that courses deploy: those of kubernetes.io's tutorials, and of the book "Kubernetes
/// in Action", whose examples the labs use.
extension StandardImages {
    // MARK: - The book

    func registerBookImages(in registry: ImageRegistry) throws(FileError) {
        for edition in KubiaProgram.editions {
            let files = try bases.debian()
            try files.addProgram(edition.name, at: "/usr/local/bin/node")
            try files.addProgram("curl", at: "/usr/bin/curl")
            try files.write(
                "/app.js", "// What runs is Kubarium's program \(edition.name).\n".bytes)
            try files.makeDirectory("/var/data")
            let name =
                switch edition {
                case .version(let number), .faulty(let number): "luksa/kubia:v\(number)"
                default: "luksa/\(edition.name)"
                }
            try register(
                files, name, size: 261_500_000, config: .init(entrypoint: ["node", "app.js"]),
                in: registry)
        }
        try register(
            bases.busybox, "luksa/batch-job", size: 705_000,
            config: .init(entrypoint: ["/bin/sh", "-c", Self.batchJob]), in: registry)
        let sayings = try bases.debian()
        try sayings.makeDirectory("/usr/games")
        try sayings.addProgram("fortune", at: "/usr/games/fortune")
        try sayings.write("/bin/fortuneloop.sh", Self.fortuneLoop.bytes, mode: 0o755)
        try register(
            sayings, "luksa/fortune", size: 52_000_000,
            config: .init(entrypoint: ["/bin/fortuneloop.sh"]), tags: ["args", "env"], in: registry)
    }

    /// Two minutes of pretended work.
    private static let batchJob =
        "echo \"$(date) Batch job starting\"; sleep 120; echo \"$(date) Finished succesfully\""

    /// The interval between fortunes, in seconds, is the first argument or the variable INTERVAL.
    private static let fortuneLoop = """
        #!/bin/bash
        interval=${1:-${INTERVAL:-10}}
        echo "Configured to generate new fortune every $interval seconds"
        mkdir -p /var/htdocs
        while :; do
          echo "$(date) Writing fortune to /var/htdocs/index.html"
          /usr/games/fortune > /var/htdocs/index.html
          sleep "$interval"
        done

        """

    // MARK: - kubernetes.io and others

    /// One server each, called as its program.
    private static let servers: [(program: String, path: String, names: [String])] = [
        (
            "hello-app-1", "/hello-app",
            [
                "gcr.io/google-samples/hello-app:1.0",
                "us-docker.pkg.dev/google-samples/containers/gke/hello-app:1.0",
            ]
        ),
        (
            "hello-app-2", "/hello-app",
            [
                "gcr.io/google-samples/hello-app:2.0",
                "us-docker.pkg.dev/google-samples/containers/gke/hello-app:2.0",
            ]
        ),
        (
            "bootcamp-1", "/usr/local/bin/node",
            ["gcr.io/google-samples/kubernetes-bootcamp:v1", "jocatalin/kubernetes-bootcamp:v1"]
        ),
        (
            "bootcamp-2", "/usr/local/bin/node",
            ["gcr.io/google-samples/kubernetes-bootcamp:v2", "jocatalin/kubernetes-bootcamp:v2"]
        ),
        ("node-hello", "/usr/local/bin/node", ["gcr.io/google-samples/node-hello:1.0"]),
        ("hpa-example", "/usr/local/bin/apache2-foreground", ["registry.k8s.io/hpa-example"]),
        (
            "whoami-server", "/whoami",
            ["traefik/whoami", "traefik/whoami:v1.10", "traefik/whoami:v1.11"]
        ),
        (
            "http-echo", "/http-echo",
            ["hashicorp/http-echo", "hashicorp/http-echo:0.2.3", "hashicorp/http-echo:1.0"]
        ),
    ]

    func registerTutorialImages(in registry: ImageRegistry) throws(FileError) {
        for server in Self.servers {
            let files = try bases.alpine()
            try files.addProgram(server.program, at: server.path)
            for name in server.names {
                try register(
                    files, name, size: 11_500_000, config: .init(entrypoint: [server.path]),
                    in: registry)
            }
        }
        try register(
            redisImage(), "redis", size: 45_200_000,
            config: .init(
                entrypoint: ["docker-entrypoint.sh"], command: ["redis-server"],
                workingDirectory: "/data"),
            tags: ["8", "8.0.2", "7", "7.4", "7.2", "7-alpine", "6", "6.0.5", "5.0.4", "alpine"],
            in: registry)
        let tools = try bases.debian()
        for program in ["perl", "stress"] {
            try tools.addProgram(program, at: "/usr/bin/" + program)
        }
        try register(
            tools, "perl", size: 350_000_000, config: .init(command: ["perl", "-de0"]),
            tags: ["5", "5.34", "5.34.0", "5.40"], in: registry)
        try register(
            tools, "polinux/stress", size: 4_000_000, config: .init(command: ["stress"]),
            tags: ["1.0.4"], in: registry)
        try register(
            bases.bare(programs: ["hello"]), "hello-world", size: 10_072,
            config: .init(command: ["/hello"]), tags: ["linux"], in: registry)
        try registerSystems(in: registry)
    }

    private func redisImage() throws(FileError) -> FileSystem {
        let files = try bases.debian()
        for program in ["redis-server", "redis-cli"] {
            try files.addProgram(program, at: "/usr/local/bin/" + program)
        }
        try files.write(
            "/usr/local/bin/docker-entrypoint.sh", "#!/bin/sh\nexec \"$@\"\n".bytes, mode: 0o755)
        try files.makeDirectory("/data")
        return files
    }

    /// Plain systems, for those who want a shell.
    private func registerSystems(in registry: ImageRegistry) throws(FileError) {
        try register(
            bases.debian(), "debian", size: 48_500_000, config: .init(command: ["bash"]),
            tags: ["12", "12-slim", "bookworm", "bookworm-slim", "stable", "stable-slim"],
            in: registry)
        let ubuntu = try bases.debian()
        try ubuntu.write(
            "/etc/os-release",
            "PRETTY_NAME=\"Ubuntu 24.04.3 LTS\"\nNAME=\"Ubuntu\"\nVERSION_ID=\"24.04\"\nID=ubuntu\n"
                .bytes)
        try register(
            ubuntu, "ubuntu", size: 29_700_000, config: .init(command: ["/bin/bash"]),
            tags: ["24.04", "22.04", "noble", "jammy"], in: registry)
    }
}
