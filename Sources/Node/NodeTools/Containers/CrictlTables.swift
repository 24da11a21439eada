import ContainerRuntime
import Simulation
import Userland

/// The lists that `crictl` prints, as rows with tabs between their cells, newest first.
struct CrictlTables {
    let runtime: NodeRuntime
    let options: Options
    let now: SimulatedInstant
    /// The pattern given with `--name`.
    let namePattern: TextPattern?

    private typealias Row = (id: String, cells: [any CustomStringConvertible])

    /// The header and the rows, or with `-q` only the full ids; nil if `verb` prints no list.
    func rows(of verb: String) -> [String]? {
        switch verb {
        case "ps":
            table(
                "CONTAINER\tIMAGE\tCREATED\tSTATE\tNAME\tATTEMPT\tPOD ID\tPOD\tNAMESPACE",
                containers)
        case "pods": table("POD ID\tCREATED\tSTATE\tNAME\tNAMESPACE\tATTEMPT\tRUNTIME", pods)
        case "images", "image", "img": table("IMAGE\tTAG\tIMAGE ID\tSIZE", images)
        case "stats": table("CONTAINER\tNAME\tCPU %\tMEM\tDISK", statistics)
        default: nil
        }
    }

    /// The full ids of the containers that `ps` lists.
    var containerIDs: [String] { containers.map(\.id) }

    /// The hexadecimal digits of `repository@sha256:...`.
    static func hash(in imageID: String) -> String { String(imageID.suffix(64)) }

    static func word(_ state: CRI.ContainerState) -> String {
        switch state {
        case .created: "Created"
        case .running: "Running"
        case .exited: "Exited"
        }
    }

    private func table(_ header: String, _ rows: [Row]) -> [String] {
        options.has("q")
            ? rows.map(\.id)
            : [header] + rows.map { $0.cells.map(\.description).joined(separator: "\t") }
    }

    private func isSelected(name: String, in namespace: String, state: String) -> Bool {
        (namePattern?.isFound(in: name) ?? true) && [nil, namespace].contains(options["S"])
            && [nil, state.lowercased()].contains(options["s"]?.lowercased())
    }

    private var containers: [Row] {
        runtime.containers(ofPod: nil).reversed().compactMap { container in
            let state = Self.word(container.state)
            guard let pod = runtime.pod(of: container),
                isSelected(name: container.name, in: pod.namespace, state: state),
                container.sandboxID.hasPrefix(options["p"] ?? ""),
                container.state == .running || options.has("a") || options.has("s")
            else { return nil }
            return (
                container.id,
                [
                    short(container.id), short(Self.hash(in: container.imageID)),
                    ago(container.createdAt), state,
                    container.name, container.attempt, short(container.sandboxID), pod.name,
                    pod.namespace,
                ]
            )
        }
    }

    private var pods: [Row] {
        runtime.podSandboxes(ofPod: nil).reversed().compactMap { pod in
            let config = pod.config
            let state = pod.isReady ? "Ready" : "NotReady"
            guard isSelected(name: config.name, in: config.namespace, state: state) else {
                return nil
            }
            return (
                pod.id,
                [
                    short(pod.id), ago(pod.createdAt), state, config.name, config.namespace,
                    config.attempt, "(default)",
                ]
            )
        }
    }

    private var images: [Row] {
        let wanted = options.operands.first { $0 != "ls" }.flatMap { ImageReference($0) }?
            .repository
        return runtime.images().compactMap { image in
            guard let name = ImageReference(image.image), [nil, name.repository].contains(wanted)
            else { return nil }
            let hash = Self.hash(in: image.imageID)
            return (
                "sha256:" + hash, [name.repository, name.tag, short(hash), size(image.sizeBytes)]
            )
        }
    }

    private var statistics: [Row] {
        runtime.containers(ofPod: nil).reversed().compactMap { container in
            guard container.id.hasPrefix(options.operands.first ?? ""),
                let usage = runtime.usage(container.id)
            else { return nil }
            let age = container.startedAt.map { $0.duration(to: now).inSeconds } ?? 0
            let hundredths = Int(usage.cpuSeconds / max(age, 1) * 10_000)
            return (
                container.id,
                [
                    short(container.id), container.name,
                    "\(hundredths / 100).\(padded(hundredths % 100, 2))",
                    size(usage.workingSetBytes), size(runtime.diskUsage(container.id)),
                ]
            )
        }
    }

    private func short(_ id: String) -> String { String(id.prefix(13)) }

    private func size(_ bytes: Int) -> String {
        guard
            let (unit, scale) = [("GB", 1_000_000_000), ("MB", 1_000_000), ("kB", 1000)].first(
                where: { bytes >= $0.1 })
        else { return "\(bytes)B" }
        return "\(bytes / scale).\(bytes % scale * 10 / scale)\(unit)"
    }

    /// Formats the time since `instant`. Upstream: docker/go-units HumanDuration.
    private func ago(_ instant: SimulatedInstant) -> String {
        switch Int(instant.duration(to: now).inSeconds) {
        case ..<1: "Less than a second ago"
        case 1: "1 second ago"
        case let seconds where seconds < 60: "\(seconds) seconds ago"
        case ..<120: "About a minute ago"
        case let seconds where seconds < 3600: "\(seconds / 60) minutes ago"
        case ..<5400: "About an hour ago"
        case let seconds where seconds < 172_800: "\((seconds + 1800) / 3600) hours ago"
        case let seconds: "\(seconds / 86_400) days ago"
        }
    }
}
