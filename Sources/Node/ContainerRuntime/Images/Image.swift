import Encoding
package import Machine
import Simulation

/// A container image: its files and the configuration for running it.
package struct Image: Sendable {
    package var reference: ImageReference
    /// The image's digest: `sha256:` and 64 hexadecimal digits.
    package var digest: String
    /// The download size, in bytes.
    package var sizeBytes: Int
    package var config: Config
    /// The files, which all containers of the image share. A container copies a file only to change it.
    package var files: FileSystem
    /// The built-in image that this image is based on. A built-in image is its own base.
    package var base: ImageReference?
    /// The Dockerfile instructions that built the image, oldest first; empty for a built-in image.
    package var history: [Step] = []

    /// One instruction of a Dockerfile, as `docker history` shows it.
    package struct Step: Sendable {
        package let instruction: String
        /// The size of the files that the instruction wrote, in bytes.
        package let sizeBytes: Int

        package init(instruction: String, sizeBytes: Int) {
            self.instruction = instruction
            self.sizeBytes = sizeBytes
        }
    }

    /// The image's defaults for its containers, such as entrypoint, environment and user.
    package struct Config: Sendable {
        package var environment: Environment
        package var entrypoint: [String]
        package var command: [String]
        package var workingDirectory: String
        /// A user name from the image's `/etc/passwd`, a user ID, or `user:group`; empty for root.
        package var user: String
        package var labels: [String: String]
        package var stopSignal: Signal
        /// The ports that `EXPOSE` declares. Declaring a port does not open it.
        package var ports: [Int] = []
        /// The `VOLUME` directories of a built-in image. They stay writable on a read-only root.
        package var volumes: [String] = []

        package init(
            environment: Environment = ["PATH": SimulatedMachine.defaultPath],
            entrypoint: [String] = [],
            command: [String] = [], workingDirectory: String = "", user: String = "",
            labels: [String: String] = [:], stopSignal: Signal = .terminate
        ) {
            self.environment = environment
            self.entrypoint = entrypoint
            self.command = command
            self.workingDirectory = workingDirectory
            self.user = user
            self.labels = labels
            self.stopSignal = stopSignal
        }
    }

    /// Creates an image whose digest is computed from its name.
    package init(
        _ reference: ImageReference, sizeBytes: Int, config: Config = Config(), files: FileSystem
    ) {
        self.reference = reference
        self.sizeBytes = sizeBytes
        self.config = config
        self.files = files
        var generator = SeededGenerator(seed: 0, stream: reference.description)
        digest = reference.digest ?? "sha256:" + Hex.text(generator.bytes(32))
    }

    /// The image ID in a container's status: `docker.io/library/busybox@sha256:...`.
    package var repositoryDigest: String { "\(reference.repository)@\(digest)" }
}
