import ContainerRuntime
import Encoding
import Machine
import Simulation
import Userland

/// Builds an image for an application whose program Kubarium cannot run.
extension ImageBuilder {
    /// How long an image's command is run to see whether it works.
    private static let testRunTime: Duration = .seconds(1)

    /// Runs `instruction`, or skips it if it fails because of something that Kubarium lacks.
    ///
    /// Once a step has been skipped, a later failing step is also skipped if it may depend on the skipped one.
    mutating func performOrSkip(_ instruction: Instruction) async throws {
        let mark = call.simulation.gaps.mark
        do { try await perform(instruction) } catch let failure as AppletFailure {
            let runs = instruction.name == "RUN"
            let lacksSomething = runs && call.simulation.gaps.mark != mark
            let needsSkipped = hasSkipped && (runs || instruction.flags["from"] != nil)
            guard lacksSomething || needsSkipped else { throw failure }
            hasSkipped = true
            if !isQuiet { try await call.print(" ---> Skipped: not simulated") }
        }
    }

    /// Creates the image's user if that user is missing, assuming that a skipped step would have created it.
    func addMissingUser(to image: Image) throws {
        guard hasSkipped, UserDatabase(image.files).user(image.config.user) == nil else { return }
        let (name, group) = image.config.user.halves(at: ":") ?? (image.config.user, "")
        try image.files.append("/etc/passwd", "\(name):x:1000:1000::/:/bin/sh\n".bytes)
        if !group.isEmpty { try image.files.append("/etc/group", "\(group):x:1000:\n".bytes) }
    }

    /// If the image's command needs a missing language or a skipped step, marks `image` as a stand-in and warns.
    func declareStandIn(_ image: inout Image) async throws {
        guard hasSkipped || image.hasLanguage, !image.isStandIn else { return }
        var copy = image
        copy.files = FileSystem(copying: image.files)
        let error = CollectingSink(call.simulation)
        let reason: String
        do {
            try await run(
                image.config.entrypoint + image.config.command, in: copy,
                output: DiscardingSink(), error: error, atMost: Self.testRunTime)
            return
        } catch let failure as AppletFailure {
            reason = error.text.split(separator: "\n").last.map(String.init) ?? failure.message
        }
        image.isStandIn = true
        let ports = image.config.ports.map { "port \($0)" } + ["the ports that its pod declares"]
        try await call.warn(
            """
            the image's command cannot run here: \(reason)
            So the image is a stand-in: it listens on \(ports.joined(separator: " and ")),
            passes probes, and answers with its pod, image and version. See: help images
            """)
    }
}
