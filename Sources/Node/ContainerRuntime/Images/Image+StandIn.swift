import Machine
package import Userland

extension Image {
    private static let standInLabel = "kubarium.stand-in"

    /// Whether containers of this image run a `StandInServer` instead of their command.
    ///
    /// The flag is an image label, so archives, data folders and derived images keep it.
    package var isStandIn: Bool {
        get { config.labels[Self.standInLabel] != nil }
        set { config.labels[Self.standInLabel] = newValue ? "true" : nil }
    }

    /// Whether the image is based on the runtime of a programming language that Kubarium cannot run.
    package var hasLanguage: Bool { files.exists("/usr/local/bin/language") }
}

extension ImageRegistry {
    /// Adds a stand-in image called `name`. The image has a shell. Its server listens on `ports` and on the ports that
    /// the pod declares.
    package func addStandIn(_ name: ImageReference, ports: [Int], habits: StandInHabits) {
        guard var model = ImageReference("alpine").flatMap(builtInImage) else { return }
        model.isStandIn = true
        model.config.ports = ports
        model.config.environment.merge(habits.variables)
        // A numeric user lets the image pass the `runAsNonRoot` check.
        model.config.user = "65532"
        add(name, like: model)
    }
}
