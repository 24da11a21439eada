import Encoding
package import Machine
import PodNetwork
import Simulation

/// A directory that an NFS server shares.
///
/// Differs: while an NFS server cannot be reached, access to its files fails at once. With the mount option `soft`, the error is
/// "Input/output error". Without it, a real mount would hang, and the access is refused by name.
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
    ///
    /// With `needsServer: false`, the files stay usable while the server is unreachable, like files on a disk. `isSoft`
    /// is the mount option `soft`.
    package static func mount(
        _ server: String, _ path: String, at target: String, of files: FileSystem,
        isReadOnly: Bool = false, isSoft: Bool = false, needsServer: Bool = true, client: WebClient
    ) async throws(StartFailure) {
        guard let address = try? await client.resolve(server) else {
            throw StartFailure(
                "mount.nfs: Failed to resolve server \(server): Name or service not known")
        }
        let namespace = client.process.network
        let endpoint = Endpoint(address, port)
        let offer: (any Sendable)?
        let route: SimulatedNetwork.Route
        do {
            offer = try namespace.offer(at: endpoint)
            route = try namespace.network.route(from: namespace, to: endpoint)
        } catch {
            throw StartFailure("mount.nfs: \(error.text)")
        }
        guard let export = offer as? NFSExport else {
            throw StartFailure("mount.nfs: Protocol not supported")
        }
        // If the first connection has broken, the client reconnects.
        let outage: @Sendable () -> FileError? = {
            if route.path.isOpen, route.offer is NFSExport { return nil }
            if (try? namespace.offer(at: endpoint)) is NFSExport { return nil }
            return isSoft ? FileError.inputOutput : FileError.hardMountWouldHang
        }
        do {
            files.unmount(target)
            try files.mount(
                export.files, from: export.root + client.process.resolve("/" + path), at: target,
                device: "\(server):\(path)", type: "nfs4", isReadOnly: isReadOnly,
                outage: needsServer ? outage : nil)
        } catch {
            throw StartFailure(
                "mount.nfs: mounting \(server):\(path) failed, reason given by server: \(error.text)"
            )
        }
    }
}
