package import Simulation

/// Simulates all image registries. Serves the images of an `ImageSource`, and the images that were
/// registered or pushed.
package final class ImageRegistry: ImageStore {
    private let simulation: Simulation
    private struct State {
        /// The images by repository, and then by tag.
        var repositories: [String: [String: Image]] = [:]
        /// The images in `repositories`, split into built-in images (`registered`) and users' images (`stored`).
        var registered: [ImageReference: Image] = [:]
        var stored: [ImageReference: Image] = [:]
        var changeCount = 0
        var source: (any ImageSource)?
        var isReachable = true
        /// Images that were requested but not found since the last `takeMissed`.
        var missed: [ImageReference] = []
    }
    private let state: Confined<State>

    /// Creates an empty registry.
    package init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    /// Adds a built-in image under its own name and under the additional `tags`.
    package func register(_ image: Image, tags: [String] = []) {
        for tag in [image.reference.tag] + tags {
            var tagged = image
            tagged.reference.tag = tag
            tagged.base = tagged.reference
            state.value.repositories[image.reference.repository, default: [:]][tag] = tagged
            state.value.registered[tagged.reference] = tagged
        }
    }

    /// Adds an image called `name` that has the files and the configuration of `model`.
    package func add(_ name: ImageReference, like model: Image) {
        var image = Image(
            name, sizeBytes: model.sizeBytes, config: model.config, files: model.files)
        image.base = model.base
        store(image, under: name)
    }

    package func store(_ image: Image, under name: ImageReference) {
        state.value.repositories[name.repository, default: [:]][name.tag] = image
        state.value.stored[name] = image
        state.value.changeCount += 1
    }

    package var storedImages: [ImageReference: Image] { state.value.stored }
    package var imageChangeCount: Int { state.value.changeCount }

    /// Makes the images of `source` available for pulling.
    package func use(_ source: any ImageSource) { state.value.source = source }

    /// Stores a user's image.
    ///
    /// - Throws: If the repository belongs to the `ImageSource` or is an official Docker Hub repository.
    package func push(_ image: Image) throws(CRI.Failure) {
        guard accepts(image.reference) else {
            throw CRI.Failure(
                .unknown,
                "denied: requested access to the resource is denied; tag and push the image as \(image.reference.onLocalRegistry)"
            )
        }
        store(image, under: image.reference)
    }

    /// Whether a user may push an image under this name.
    package func accepts(_ name: ImageReference) -> Bool {
        !name.repository.hasPrefix("docker.io/library/")
            && state.value.source?.has(name.repository) != true
    }

    /// The repositories that can be pulled and their tags, both sorted by name.
    package var offers: [(repository: String, tags: [String])] {
        (state.value.repositories.map { ($0.key, $0.value.keys.sorted()) }
            + (state.value.source?.offers ?? [])).sorted { $0.0 < $1.0 }
    }

    /// Returns the images that were requested but not found since the last call, each once.
    package func takeMissed() -> [ImageReference] {
        defer { state.value.missed = [] }
        return state.value.missed
    }

    /// Set to false to simulate an outage of all registries.
    package var isReachable: Bool {
        get { state.value.isReachable }
        set { state.value.isReachable = newValue }
    }

    /// Returns the image without simulating a pull, for example to preload it on a node.
    package func image(_ reference: ImageReference) -> Image? {
        let tags = state.value.repositories[reference.repository]
        let own =
            reference.digest == nil
            ? tags?[reference.tag]
            : tags?.sorted { $0.key < $1.key }.first { $0.value.digest == reference.digest }?.value
        return own ?? builtInImage(reference)
    }

    /// The built-in image with this name. Images that users have added are ignored.
    package func builtInImage(_ reference: ImageReference) -> Image? {
        if let image = state.value.registered[reference] { return image }
        var image = state.value.source?.image(reference)
        image?.base = reference
        return image
    }

    /// Downloads an image; the time depends on its size. If the node already has the image
    /// (`known`), only the digest is requested.
    ///
    /// - Throws: Containerd's errors.
    package func pull(
        _ reference: ImageReference, known: Image? = nil
    ) async throws(CRI.Failure) -> Image {
        let random = simulation.random("registry")
        let jitter = Duration.milliseconds(random.int(in: 0..<400))
        await pause(Defaults.registryLatency + jitter)
        let start =
            "failed to pull and unpack image \"\(reference)\": "
            + "failed to resolve reference \"\(reference)\": "
        guard isReachable else {
            let host = reference.repository.prefix { $0 != "/" }
            throw CRI.Failure(
                .unknown,
                start + "failed to do request: Head \"https://\(host)/v2/\": dial tcp: "
                    + "lookup \(host): no such host")
        }
        if image(reference) == nil, !state.value.missed.contains(reference) {
            state.value.missed.append(reference)
            simulation.gaps.note(.image(reference.familiar))
        }
        guard
            state.value.repositories[reference.repository] != nil
                || state.value.source?.has(reference.repository) == true
        else {
            throw CRI.Failure(
                .unknown,
                start + "pull access denied, repository does not exist or may require "
                    + "authorization: server message: insufficient_scope: authorization failed")
        }
        guard let image = image(reference) else {
            throw CRI.Failure(.notFound, start + "\(reference): not found")
        }
        if image.digest == known?.digest { return image }
        let milliseconds = image.sizeBytes / (Defaults.registryBandwidth / 1000)
        await pause(.milliseconds(milliseconds) + .nanoseconds(random.int(in: 0..<1_000_000)))
        return image
    }

    private func pause(_ duration: Duration) async { try? await simulation.sleep(for: duration) }
}

extension ImageReference {
    /// The name under which a user can push the image: `registry.local/hello:1.0` for `hello:1.0`.
    package var onLocalRegistry: String {
        "registry.local/\(repository.split(separator: "/").last ?? ""):\(tag)"
    }
}

/// Provides images that are built on demand.
package protocol ImageSource: Sendable {
    /// The repositories, and a description of their tags.
    var offers: [(repository: String, tags: [String])] { get }
    /// Whether the repository exists.
    func has(_ repository: String) -> Bool
    /// Nil if the repository or the tag does not exist.
    func image(_ reference: ImageReference) -> Image?
}
