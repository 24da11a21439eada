import Encoding
import PodNetwork
import Cluster
import Commands
import EtcdGRPC
import Foundation
import Gateway
import PKI

/// Serves a cluster's etcd on real ports, one for each member, and writes the files that its clients need.
struct ServedEtcd {
    private let servers: [EtcdGRPCServer]
    private let folder: URL

    /// Listens, and writes `etcd-ca.crt`, `etcd-client.crt` and `etcd-client.key` to `folder`.
    init(_ cluster: Cluster, _ keys: SocketPKI, port: Int, folder: URL) throws {
        self.folder = folder
        let client = keys.etcdClient
        for (name, text) in [
            ("etcd-ca.crt", keys.etcdAuthority.certificatePEM),
            ("etcd-client.crt", client.certificatePEM), ("etcd-client.key", client.privateKeyPEM),
        ] {
            try PrivateFile.write(
                text, to: folder.appendingPathComponent(name).path, what: "etcd's file")
        }
        let members = ServedMembers()
        servers = try cluster.etcdEndpoints.enumerated().map { number, endpoint in
            let server = try EtcdGRPCServer(
                simulation: cluster.simulation, identity: keys.etcdServer,
                authorities: keys.etcdClientAuthorities, port: port == 0 ? 0 : port + number,
                members: members,
                pages: { method, path, body in
                    let answer = await EtcdHTTP(service: endpoint.service, hasKeys: true)
                        .answer(method, path, body: body)
                    return PlainAnswer(
                        status: answer.status,
                        contentType: answer.headers["Content-Type"] ?? "text/plain",
                        body: answer.body)
                }, service: { endpoint.service })
            if let id = endpoint.memberID { members.note(id, port: server.port) }
            return server
        }
    }

    /// An example command line that connects to this etcd.
    var announcement: String {
        func path(_ name: String) -> String { folder.appendingPathComponent(name).path }
        let addresses = servers.map { "https://127.0.0.1:\($0.port)" }.joined(separator: ",")
        return "etcd: ETCDCTL_API=3 etcdctl --endpoints \(addresses)"
            + " --cacert \(path("etcd-ca.crt")) --cert \(path("etcd-client.crt"))"
            + " --key \(path("etcd-client.key")) get /registry --prefix --keys-only"
    }

    func close() { for server in servers { server.close() } }
}

extension ServedEtcdOptions {
    /// Throws if a port for one of the `members` is unavailable. Call it before creating the cluster.
    func check(members: Int) throws(Failure) {
        guard let etcdPort, etcdPort > 0 else { return }
        for port in etcdPort..<etcdPort + members where LoopbackPort.problem(port) != nil {
            throw Failure(
                "port \(port) of 127.0.0.1 cannot be used for etcd; choose another with "
                    + "--etcd-port, or 0 for any", code: 1)
        }
    }
}
