package import Machine
import PKI
package import Simulation
import Userland

/// The base file systems of images: plain BusyBox, Alpine Linux and Debian.
///
/// Each file system is built once, and callers get a copy-on-write clone. Programs come from the machine's catalog: a
/// file with the content `#!program ls` runs the program `ls`.
package struct BaseImages: Sendable {
    private let simulation: Simulation
    private let busyboxFiles: FileSystem
    private let alpineFiles: FileSystem
    private let debianFiles: FileSystem

    /// `applets` are the names of the programs to install in `/bin`.
    package init(_ simulation: Simulation, applets: [String]) throws(FileError) {
        self.simulation = simulation
        // The CA certificates that images trust by default.
        let authorities = ((try? PublicAuthority.make())?.certificatePEM ?? "").bytes
        let common = try Self.start(simulation, users: Self.rootOnly)
        for name in applets { try common.addProgram(name, at: "/bin/" + name) }
        busyboxFiles = FileSystem(copying: common)
        try busyboxFiles.link("/usr/bin/env", to: "../../bin/env")
        for path in ["/etc/ssl/certs", "/lib", "/mnt", "/opt", "/srv"] {
            try common.makeDirectory(path, withParents: true)
        }
        try common.link("/usr/bin/env", to: "../../bin/env")
        try common.write("/etc/ssl/certs/ca-certificates.crt", authorities)
        alpineFiles = FileSystem(copying: common)
        try alpineFiles.write("/etc/group", "root:x:0:root\n".bytes)
        try alpineFiles.write("/etc/os-release", Self.alpineRelease.bytes)
        try alpineFiles.link("/var/run", to: "../run")
        debianFiles = FileSystem(copying: common)
        try debianFiles.write("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\n".bytes)
        try debianFiles.write("/etc/os-release", Self.debianRelease.bytes)
        try debianFiles.link("/var/run", to: "/run")
        try debianFiles.addProgram("bash", at: "/bin/bash")
        try debianFiles.install(["apt", "apt-get", "getent"], in: "/usr/bin")
        try alpineFiles.install(["apk"], in: "/sbin")
    }

    private static let alpineRelease = """
        NAME="Alpine Linux"
        ID=alpine
        VERSION_ID=3.22.2
        PRETTY_NAME="Alpine Linux v3.22"
        HOME_URL="https://alpinelinux.org/"

        """
    private static let debianRelease = """
        PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
        NAME="Debian GNU/Linux"
        VERSION_ID="12"
        ID=debian

        """

    /// Creates a file system with the directories and configuration files that every image has.
    private static func start(
        _ simulation: Simulation, users: String
    ) throws(FileError) -> FileSystem {
        let files = FileSystem(simulation)
        for directory in [
            "bin", "dev", "etc", "home", "proc", "root", "sys", "tmp", "usr/bin", "usr/sbin",
            "usr/local/bin", "var/log", "var/tmp", "sbin", "run",
        ] {
            try files.makeDirectory("/" + directory, withParents: true)
        }
        for directory in ["/tmp", "/var/tmp"] { try files.setMode(directory, 0o1777) }
        try files.setMode("/root", 0o700)
        try files.write("/etc/passwd", users.bytes)
        try files.write("/etc/group", "root:x:0:\n".bytes)
        // These files exist in every image, so that mounting over them does not copy `/etc`.
        for name in ["hosts", "hostname", "resolv.conf"] { try files.write("/etc/" + name, []) }
        return files
    }

    private static let rootOnly = "root:x:0:0:root:/root:/bin/sh\n"

    // MARK: - Copies

    var busybox: FileSystem { FileSystem(copying: busyboxFiles) }

    /// A small Linux with a shell and BusyBox, the base of many images.
    package var alpine: FileSystem { FileSystem(copying: alpineFiles) }

    var debian: FileSystem { FileSystem(copying: debianFiles) }

    /// A file system whose only programs are `programs`, placed in `/`, as in distroless and scratch images.
    package func bare(programs: [String]) throws(FileError) -> FileSystem {
        let files = try Self.start(simulation, users: Self.rootOnly)
        for name in programs { try files.addProgram(name, at: "/" + name) }
        return files
    }
}

extension FileSystem {
    /// Creates a file at `path` that runs the built-in program `name`.
    package func addProgram(_ name: String, at path: String) throws(FileError) {
        try write(path, "#!program \(name)\n".bytes, mode: 0o755)
    }
}
