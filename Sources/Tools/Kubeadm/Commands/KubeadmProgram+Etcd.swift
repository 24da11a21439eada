import API
import Client
import Etcd
import Machine
import PKI
import Simulation
import Userland

/// How kubeadm adds this node's member to a stacked etcd, and removes it.
///
/// Upstream: kubernetes cmd/kubeadm/app/phases/etcd/local.go.
extension KubeadmProgram {
    private var peerURL: String { "https://\(node.address):\(ComponentPorts.etcdPeer)" }

    /// The member at `url`, with kubeadm's client certificate; nil if it does not answer.
    private func member(at url: String, _ call: Call) -> (any EtcdService)? {
        func certificates(_ name: String) -> [[UInt8]] {
            PEM.decode(
                node.files.text("\(NodeSetup.pki)/etcd/\(name).crt") ?? "", type: "CERTIFICATE")
        }
        return cluster.etcdMember(
            at: String(url.trimmingPrefix("https://")), chain: certificates("healthcheck-client"),
            authorities: certificates("ca"), call.process)
    }

    /// Finds a member that has a quorum, and lists all members. The addresses come from the etcd pods' annotations.
    private func etcd(_ admin: KubeClient, _ call: Call) async throws -> (
        service: any EtcdService, members: [StoreMember]
    ) {
        let pods = try await admin.list(
            Pod.self, namespace: "kube-system", labelSelector: "component=etcd"
        ).items
        for url in pods.compactMap({
            $0.metadata.annotation("kubeadm.kubernetes.io/etcd.advertise-client-urls")
        }) {
            guard let service = member(at: url, call),
                let list = try? await service.members(isLinearizable: true)
            else { continue }
            return (service, list.members)
        }
        throw KubeadmError("error syncing endpoints with etcd: context deadline exceeded")
    }

    /// - Throws: If etcd has no quorum. If it has a quorum but a member is down, etcd itself
    ///   refuses the new member later.
    func checkEtcd(_ admin: KubeClient, _ call: Call) async throws {
        _ = try await etcd(admin, call)
    }

    /// Adds a member as a learner, which cannot break the quorum. Starts the member, and promotes it once caught up.
    func joinEtcd(_ setup: NodeSetup, _ admin: KubeClient, _ call: Call) async throws {
        let (service, members) = try await etcd(admin, call)
        var own = members.first { $0.peerURLs.contains(peerURL) }
        do throws(EtcdError) {
            if own == nil {
                own = try await service.changeMembership(.add(peerURLs: [peerURL], isLearner: true))
                    .changed
            }
        } catch {
            throw KubeadmError("error creating local etcd static pod manifest file: \(error)")
        }
        var pods = setup.pods
        pods.etcdPeers = members.filter { $0.id != own?.id }.map {
            "\($0.name)=\($0.peerURLs.first ?? "")"
        }
        try node.files.makeDirectory(
            setup.configuration.etcdDirectory, withParents: true, mode: 0o700)
        for pod in pods.all where pod.name == "etcd" { _ = try setup.writeManifest(pod) }
        try await call.print([
            "[etcd] Announced new etcd member joining to the existing etcd cluster",
            "[etcd] Creating static Pod manifest for \"etcd\"",
        ])
        if let own, own.isLearner {
            let time = try await wait(call, limit: Defaults.callLimit * 2) {
                (try? await service.changeMembership(.promote(own.id))) != nil
            }
            guard time != nil else {
                throw KubeadmError(
                    "error creating local etcd static pod manifest file: \(EtcdError.learnerNotReady)"
                )
            }
        }
        try await call.print(
            "[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s")
    }

    /// Removes this node's etcd member, unless it is the last one.
    func leaveEtcd(_ admin: KubeClient, _ call: Call) async throws {
        let (service, members) = try await etcd(admin, call)
        guard members.count > 1, let own = members.first(where: { $0.peerURLs.contains(peerURL) })
        else { return }
        do { try await service.changeMembership(.remove(own.id)) } catch {
            throw KubeadmError(error.description)
        }
    }
}
