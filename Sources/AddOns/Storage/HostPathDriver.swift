import API
import AddOnSupport
import Machine
import PodNetwork
import Userland

/// A CSI driver whose volumes are directories. It knows nothing of Kubernetes' objects.
///
/// ```
///   sidecars ──Controller/…──▶ driver in the controller's pod: /csi-data-dir/volumes/ID
///                                        ▲ NFS
///   kubelet  ──Node/…────────▶ driver on each node: mounts it for a pod
/// ```
/// Source: the Container Storage Interface specification; kubernetes-csi/csi-driver-host-path.
/// Differs: every node can mount the volumes of `hostpath.csi.k8s.io`; upstream's serves one node. As
/// there, a volume's size is not enforced.
struct HostPathDriver: Sendable {
    let container: AddOnContainer

    private static let root = "/csi-data-dir"
    private var files: FileSystem { container.process.files }

    private struct Failure: Error {
        let code: String
        let text: String
    }

    func run() async throws {
        let port = try container.process.flag("port") { Int($0) } ?? 10_000
        var tasks: [@Sendable () async throws -> Void] = [
            { try await container.serve(on: port) { request, _ in await answer(request) } }
        ]
        if container.process.isOn("controller") == true {
            for name in ["volumes", "snapshots"] {
                try files.makeDirectory("\(Self.root)/\(name)", withParents: true)
            }
            tasks.append { try await NFSExport.serve(Self.root + "/volumes", container.process) }
        }
        try await together(tasks)
    }

    private func answer(_ request: HTTPRequest) async -> HTTPResponse {
        do {
            let message = try JSONParser.parse(request.body)
            await container.log("call \(request.path) \(JSONWriter.text(message))")
            return .json(try await call(Path.name(request.path), message))
        } catch {
            let failure =
                error as? Failure
                ?? Failure(code: "Internal", text: (error as? FileError)?.text ?? "\(error)")
            return .text("code = \(failure.code) desc = \(failure.text)", status: 500)
        }
    }

    private func call(_ method: String, _ request: Value) async throws -> Value {
        switch method {
        case "GetPluginInfo": return ["name": "hostpath.csi.k8s.io"]
        case "CreateVolume":
            guard request["volume_mode"] != "Block" else {
                throw Failure(
                    code: "InvalidArgument", text: "volumeMode Block is not supported by Kubarium")
            }
            let source =
                try request["snapshot_id"].map { try existing("snapshots", $0) }
                ?? request["source_volume_id"].map { try existing("volumes", $0) }
            try create(directory("volumes", request["name"]), from: source)
            return ["volume_id": request["name"] ?? ""]
        case "CreateSnapshot":
            try create(
                directory("snapshots", request["name"]),
                from: existing("volumes", request["source_volume_id"]))
            return ["snapshot_id": request["name"] ?? ""]
        case "DeleteVolume": try? files.removeAll(directory("volumes", request["volume_id"]))
        case "DeleteSnapshot": try? files.removeAll(directory("snapshots", request["snapshot_id"]))
        case "ControllerExpandVolume": _ = try existing("volumes", request["volume_id"])
        case "ControllerPublishVolume":
            // The directory is missing after a restart with `--store`, which keeps no files.
            try create(directory("volumes", request["volume_id"]), from: nil)
            return [
                "publish_context": ["server": .string(container.process.flag("address").last ?? "")]
            ]
        case "ControllerUnpublishVolume": break
        case "NodePublishVolume":
            let (host, path) = try files.origin(of: request["target_path"].string ?? "")
            try await NFSExport.mount(
                request["publish_context"]["server"].string ?? "",
                "/" + (request["volume_id"].string ?? ""), at: path, of: host, needsServer: false,
                client: container.web
            )
        case "NodeUnpublishVolume":
            let (host, path) = try files.origin(of: request["target_path"].string ?? "")
            host.unmount(path)
        default: throw Failure(code: "Unimplemented", text: "unknown method \(method)")
        }
        return [:]
    }

    /// Creates `path` as an empty directory, or as a copy of `source`. A repeated call has no effect, as the CSI
    /// specification requires.
    private func create(_ path: String, from source: String?) throws {
        if files.exists(path) { return }
        if let source {
            try files.copy(source, of: files, to: path)
        } else {
            try files.makeDirectory(path, mode: 0o777)
        }
    }

    private func directory(_ kind: String, _ id: Value?) throws -> String {
        guard let id = id.string, id.first ?? "." != ".", !id.contains("/") else {
            throw Failure(code: "InvalidArgument", text: "invalid id")
        }
        return "\(Self.root)/\(kind)/\(id)"
    }

    private func existing(_ kind: String, _ id: Value?) throws -> String {
        let path = try directory(kind, id)
        guard files.exists(path) else {
            throw Failure(code: "NotFound", text: "\(Path.name(path)) is not among the \(kind)")
        }
        return path
    }
}
