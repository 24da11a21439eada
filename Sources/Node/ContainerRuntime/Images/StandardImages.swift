package import Machine
import Userland

/// The images that the labs, a fresh cluster and common tutorials use. Their files are our own.
///
/// Differs: image sizes and digests are plausible, but not those of the real images.
package struct StandardImages {

    let bases: BaseImages

    package init(_ bases: BaseImages) { self.bases = bases }

    /// Offers all of them in `registry`.
    package func register(in registry: ImageRegistry) throws(FileError) {
        try register(
            bases.busybox, "busybox", size: 2_223_686, config: .init(command: ["sh"]),
            tags: ["1.37", "1.36", "1.36.1", "1.35", "1.34", "1.28", "stable", "glibc", "musl"],
            in: registry)
        try register(
            bases.alpine(), "alpine", size: 3_862_272, config: .init(command: ["/bin/sh"]),
            tags: ["3", "3.22", "3.21", "3.20"], in: registry)
        let curl = Image.Config(
            entrypoint: ["/entrypoint.sh"], command: ["curl"], user: "curl_user")
        try register(
            curlImage(), "curlimages/curl", size: 9_361_224, config: curl,
            tags: ["8.17.0", "8.16.0", "8.1.2"], in: registry)
        let nginx = Image.Config(
            environment: [
                "PATH": SimulatedMachine.defaultPath, "NGINX_VERSION": SiteProgram.nginxVersion,
            ],
            entrypoint: ["/docker-entrypoint.sh"], command: ["nginx", "-g", "daemon off;"])
        try register(
            nginxImage(), "nginx", size: 59_772_801, config: nginx,
            tags: [
                "1.29", "1.28", "1.27", "1.26", "1.25", "1.16.1", "1.14.2", "alpine", "stable",
            ], in: registry)
        try register(
            nginxImage(), "registry.k8s.io/nginx-slim", size: 92_000_000, config: nginx,
            tags: ["0.24", "0.21", "0.8"], in: registry)
        try register(
            httpdImage(), "httpd", size: 45_000_000, config: .init(command: ["httpd-foreground"]),
            tags: ["2.4", "2", "alpine"], in: registry)
        try registerTestImages(in: registry)
        try registerBookImages(in: registry)
        try registerTutorialImages(in: registry)
        try register(
            bases.debian(), "registry.k8s.io/build-image/debian-base:bookworm-v1.0.4",
            size: 36_700_000, config: .init(command: ["bash"]), in: registry)
        let pause = try bases.bare(programs: ["pause"])
        for tag in ["3.1", "3.9", "3.10", "3.10.1"] {
            try register(
                pause, "registry.k8s.io/pause:\(tag)", size: 320_368,
                config: .init(entrypoint: ["/pause"], user: "65535:65535"), in: registry)
        }
    }

    func register(
        _ files: FileSystem, _ name: String, size: Int, config: Image.Config, tags: [String] = [],
        in registry: ImageRegistry
    ) throws(FileError) {
        guard let reference = ImageReference(name) else { throw .invalid }
        registry.register(
            Image(reference, sizeBytes: size, config: config, files: files), tags: tags)
    }

    // MARK: - File systems

    private func curlImage() throws(FileError) -> FileSystem {
        let files = try bases.alpine(
            users: "curl_user:x:100:101:Linux User,,,:/home/curl_user:/sbin/nologin\n",
            groups: "curl_group:x:101:curl_user\n")
        try files.makeDirectory("/home/curl_user")
        try files.setOwner("/home/curl_user", user: 100, group: 101)
        try files.addProgram("curl", at: "/usr/bin/curl")
        // The real script runs curl unless its first argument is a command in the image.
        let script =
            "#!/bin/sh\nset -e\nif [ \"${1#-}\" != \"${1}\" ] || [ -z \"$(command -v \"${1}\")\" ]; then\n"
            + "  set -- curl \"$@\"\nfi\nexec \"$@\"\n"
        try files.write("/entrypoint.sh", Array(script.utf8), mode: 0o755)
        return files
    }

    func nginxImage() throws(FileError) -> FileSystem {
        let files = try bases.debian(
            users: "nginx:x:101:101:nginx user:/nonexistent:/bin/false\n",
            groups: "nginx:x:101:\n")
        try files.addProgram("nginx", at: "/usr/sbin/nginx")
        try files.addProgram("curl", at: "/usr/bin/curl")
        try files.write(
            "/docker-entrypoint.sh", Array("#!/bin/sh\nexec \"$@\"\n".utf8), mode: 0o755)
        try files.makeDirectory("/usr/share/nginx/html", withParents: true)
        try files.write(
            "/usr/share/nginx/html/index.html",
            Array(
                "<!DOCTYPE html>\n<title>Welcome to nginx!</title>\n<h1>Welcome to nginx!</h1>\n"
                    .utf8))
        return files
    }
}
