import ArgumentParser
import Cluster
import Commands
import Encoding
import EtcdGRPC
import Foundation
import Gateway
import PKI
import Platform
import Session
import Simulation
import UserFiles

extension ServeCommand {
    func perform() throws {
        LargeHeap.prepare()
        if session.workspace != nil {
            Self.warn("--workspace has no effect on serve; your own kubectl reads your files")
        }
        // Start the cluster's clock a few minutes in the past, so that it is not ahead of real time after the fast
        // simulated boot. Clients check certificates and ages against the real clock.
        let cluster: Cluster
        var topology = try chosen.applied(to: session.topology)
        topology.etcdQuotaBytes = etcd.quotaBackendBytes
        topology.tokenFile = try tokens()
        if let problem = topology.tokenFileProblem { throw Failure(problem, code: 1) }
        // Check the etcd ports before anything is written to a persistent cluster.
        try etcd.check(members: topology.etcdMembers)
        do {
            try GatewayServer.check(port: port, kubeconfigPath: kubeconfig)
        } catch { throw Failure(error.description, code: 1) }
        do {
            let storage = try session.storage()
            let simulation = try Cluster.world(
                seed: session.chosenSeed ?? Session.Defaults.seed,
                start: RealTimeDriver.wallClock.advanced(by: .minutes(-2)),
                storage: storage, needsRealSecrets: session.seed == nil)
            cluster = try Cluster(
                simulation: simulation, topology: topology, storage: storage)
            let bar = ProgressBar("start")
            try cluster.boot { bar.show($0, of: $1) }
            cluster.startNotes.forEach(Self.warn)
            cluster.onSaveFailure(Self.warn)
            simulation.onEndlessWork { work in
                print("kubarium: \(work)")
                fflush(nil)
            }
            simulation.advance(to: RealTimeDriver.wallClock)
        } catch let error as ClusterError { throw Failure(error.description, code: 1) }
        do {
            let keys = try SocketPKI(
                cluster.pki, topology, clientsNow: RealTimeDriver.wallClock)
            let served = try etcd.etcdPort.map {
                try ServedEtcd(cluster, keys, port: $0, folder: etcdFolder)
            }
            defer { served?.close() }
            var announcement = served?.announcement
            let code = try GatewayServer(cluster: cluster).run(
                port: port, kubeconfigPath: kubeconfig, keys: keys
            ) { line in
                print(line)
                if let announcement = announcement.take() { print(announcement) }
                fflush(nil)
            }
            if let problem = cluster.saveDisks() { throw Failure(problem, code: 1) }
            throw ExitCode(code)
        } catch let error as GatewayError {
            throw Failure(error.description, code: 1)
        } catch let error as EtcdGRPCError {
            throw Failure(error.description, code: 1)
        } catch let error as PKIError {
            throw Failure(error.description, code: 1)
        }
    }

    @Sendable private static func warn(_ sentence: String) {
        try? FileHandle.standardError.write(contentsOf: Data("kubarium: \(sentence)\n".utf8))
    }

    private func tokens() throws(Failure) -> String? {
        guard let tokenAuthFile else { return nil }
        let bytes: [UInt8]
        do { bytes = try RealFile(tokenAuthFile).read() } catch {
            throw Failure("cannot read \(tokenAuthFile): \(error)", code: 1)
        }
        do { return try TextFile.text(bytes, named: tokenAuthFile) } catch {
            throw Failure(error.description, code: 1)
        }
    }

    /// The folder from `--etcd-files`, or else the kubeconfig's folder, or else the current folder.
    private var etcdFolder: URL {
        if let folder = etcd.etcdFiles { return URL(fileURLWithPath: folder, isDirectory: true) }
        guard let kubeconfig else { return URL(fileURLWithPath: ".", isDirectory: true) }
        return URL(fileURLWithPath: kubeconfig).deletingLastPathComponent()
    }
}
