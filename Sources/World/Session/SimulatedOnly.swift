import Simulation
import Machine
import Phrases

/// Replaces a program of the master that cannot work with a real cluster, and prints the reason.
struct SimulatedOnly: Program {
    let reason: Phrase
    let control: SessionControl

    private static let reasons: [(programs: String, reason: Phrase)] = [
        (
            "clock race step",
            Phrase(
                "a real cluster's time cannot be set or stopped; wait with: sleep 30",
                "真实集群的时间无法调整或暂停；请用 sleep 30 等待")
        ),
        (
            "why draw trace",
            Phrase(
                "a real cluster does not record what caused what; use kubectl describe, kubectl events, or kubectl -v=8",
                "真实集群不记录前因后果；请使用 kubectl describe、kubectl events 或 kubectl -v=8")
        ),
        (
            "traffic",
            Phrase(
                "requests to a real cluster are not simulated; try it without --cluster",
                "不会模拟发往真实集群的请求；请不带 --cluster 再试")
        ),
        (
            "etcdctl etcdutl partition heal crash restart timeline",
            Phrase(
                "Kubarium does not reach a real cluster's etcd; try it without --cluster",
                "Kubarium 不会访问真实集群的 etcd；请不带 --cluster 再试")
        ),
        (
            "addons controller disturb",
            Phrase(
                "this would change more than the lab's namespace; try it without --cluster",
                "这会改动实验命名空间之外的内容；请不带 --cluster 再试")
        ),
        (
            """
            ssh scp power reboot shutdown poweroff halt systemctl service journalctl kubeadm kubelet
            crictl ctr docker podman nerdctl iptables iptables-save ipvsadm conntrack
            """,
            Phrase(
                "this shell is on no node of the real cluster; only kubectl and helm reach it",
                "这个 shell 不在真实集群的任何节点上；只有 kubectl 和 helm 能访问该集群")
        ),
    ]

    static func replacePrograms(in catalog: inout ProgramCatalog, control: SessionControl) {
        for (programs, reason) in reasons {
            for name in programs.split(whereSeparator: \.isWhitespace) {
                catalog[String(name)] = SimulatedOnly(reason: reason, control: control)
            }
        }
    }

    func run(_ process: Process) async -> Int32 {
        try? await process.error.write(
            "\(Path.name(process.arguments[0])): \(reason.text(in: control.language))\n")
        return 1
    }
}
