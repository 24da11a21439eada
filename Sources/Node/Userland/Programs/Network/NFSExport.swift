import Encoding
package import Machine
import PodNetwork
import Simulation

/// A directory that an NFS server shares.
///
/// Differs: only mounting an NFS export needs the network and a running server; reads and writes go
/// directly to the server's files.
package struct NFSExport: Sendable {
    private let files: FileSystem
    private let root: String
    private static let port = 2049

    /// Shares the directory `root` as `/` until the process ends.
    package static func serve(_ root: String, _ process: Process) async throws {
        try process.files.makeDirectory(root, withParents: true)
        let listener = try process.listen(port)
        listener.offer.value = NFSExport(files: process.files, root: root)
        while let connection = try? await listener.accept() { connection.close() }
    }

    /// Mounts `server:path` at `target` of `files`, through the network of `client`.
    package static func mount(
        _ server: String, _ path: String, at target: String, of files: FileSystem,
        isReadOnly: Bool = false, client: WebClient
    ) async throws(StartFailure) {
        guard let address = try? await client.resolve(server) else {
            throw StartFailure(
                "mount.nfs: Failed to resolve server \(server): Name or service not known")
        }
        let offer: (any Sendable)?
        do { offer = try client.process.network.offer(at: Endpoint(address, port)) } catch {
            throw StartFailure("mount.nfs: \(error.text)")
        }
        guard let export = offer as? NFSExport else {
            throw StartFailure("mount.nfs: Protocol not supported")
        }
        do {
            files.unmount(target)
            try files.mount(
                export.files, from: export.root + client.process.resolve("/" + path), at: target,
                device: "\(server):\(path)", type: "nfs4", isReadOnly: isReadOnly)
        } catch {
            throw StartFailure(
                "mount.nfs: mounting \(server):\(path) failed, reason given by server: \(error.text)"
            )
        }
    }
}
