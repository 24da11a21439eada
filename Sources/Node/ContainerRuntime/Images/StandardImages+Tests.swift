import Machine
import PKI
import Simulation
import Userland

/// The images of Kubernetes' own tests, which its tutorials use as well.
extension StandardImages {
    private static let project = "registry.k8s.io/e2e-test-images/"

    func registerTestImages(in registry: ImageRegistry) throws(FileError) {
        let shell = Image.Config(command: ["sh"])
        for (name, tags) in [
            ("registry.k8s.io/busybox", ["1.27.2"]),
            (Self.project + "busybox", ["1.29-4", "1.36.1-1", "1.37.0-1"]),
        ] {
            try register(
                bases.busybox, name, size: 2_223_686, config: shell, tags: tags, in: registry)
        }
        try register(
            agnhostImage(), Self.project + "agnhost", size: 53_000_000,
            config: .init(entrypoint: ["/agnhost"], command: ["pause"]),
            tags: (32...70).flatMap { ["2.\($0)", "2.\($0).0"] }, in: registry)
        let nginx = Image.Config(
            environment: [
                "PATH": SimulatedMachine.defaultPath, "NGINX_VERSION": SiteProgram.nginxVersion,
            ],
            entrypoint: ["/docker-entrypoint.sh"], command: ["nginx", "-g", "daemon off;"])
        try register(
            nginxImage(), Self.project + "nginx", size: 48_000_000, config: nginx,
            tags: ["1.14-4", "1.15-4"], in: registry)
        try register(
            httpdImage(), Self.project + "httpd", size: 41_000_000,
            config: .init(command: ["httpd-foreground"]), tags: ["2.4.38-4", "2.4.39-4"],
            in: registry)
        for picture in ["nautilus", "kitten"] {
            try register(
                pictureImage(picture), Self.project + picture, size: 49_000_000, config: nginx,
                tags: ["1.5", "1.7"], in: registry)
        }
        try registerSmallTestImages(in: registry)
    }

    /// Single-purpose test images, for example for a container's user or for name resolution.
    private func registerSmallTestImages(in registry: ImageRegistry) throws(FileError) {
        try register(
            bases.busybox, Self.project + "nonroot", size: 17_000_000,
            config: .init(command: ["id", "-u"], user: "1234"), tags: ["1.2", "1.4"], in: registry)
        let escalating = try bases.bare(programs: ["nnp"])
        try escalating.setMode("/nnp", 0o4755)
        try register(
            escalating, Self.project + "nonewprivs", size: 7_000_000,
            config: .init(entrypoint: ["/nnp"]), tags: ["1.3", "1.4"], in: registry)
        let names = try bases.debian()
        for program in ["curl", "dig", "getent"] {
            try names.addProgram(program, at: "/usr/bin/" + program)
        }
        try register(
            names, Self.project + "jessie-dnsutils", size: 112_000_000,
            config: .init(command: ["sleep", "infinity"]), tags: ["1.5", "1.7"], in: registry)
    }

    private func agnhostImage() throws(FileError) -> FileSystem {
        let files = try bases.alpine(
            users: "user-defined-in-image:x:1000:1000::/home/user-defined-in-image:/bin/sh\n",
            groups: "user-defined-in-image:x:1000:\n"
                + "group-defined-in-image:x:50000:user-defined-in-image\n")
        try files.addProgram("hosts-dns", at: "/coredns")
        try files.addProgram("bash", at: "/bin/bash")
        for name in ["/agnhost", "/agnhost-2"] { try files.addProgram("agnhost", at: name) }
        for program in ["curl", "dig", "getent"] {
            try files.addProgram(program, at: "/usr/bin/" + program)
        }
        // Its HTTPS servers show this certificate; nobody is meant to trust it.
        let identity = try? PublicAuthority.make().issue(
            commonName: "localhost", names: ["localhost"], for: .server)
        try files.write("/localhost.crt", Array((identity?.certificatePEM ?? "").utf8))
        try files.write("/localhost.key", Array((identity?.privateKeyPEM ?? "").utf8))
        return files
    }

    func httpdImage() throws(FileError) -> FileSystem {
        let files = try bases.alpine()
        try files.addProgram("apache", at: "/usr/local/bin/httpd-foreground")
        try files.makeDirectory(SiteProgram.apache.root, withParents: true)
        try files.write(
            SiteProgram.apache.root + "/index.html",
            Array("<html><body><h1>It works!</h1></body></html>\n".utf8))
        return files
    }

    /// A site with a picture's name in its data, so that a rolling update can be seen.
    private func pictureImage(_ picture: String) throws(FileError) -> FileSystem {
        let files = try nginxImage()
        try files.write(
            SiteProgram.nginx.root + "/data.json",
            Array("{\n  \"image\": \"\(picture).jpg\"\n}\n".utf8))
        return files
    }
}
