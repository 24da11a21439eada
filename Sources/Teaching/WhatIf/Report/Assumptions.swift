import API
import Diagnosis
import Encoding
import Phrases
import Session
import Simulation
import Userland

/// The assumptions on which a report's result depends.
struct Assumptions {
    let setup: Setup
    let application: Application

    func sentences(_ trial: Trial, _ input: InputReader.Notes) -> [Phrase] {
        let services = trial.targets.filter { $0.port != nil }
        let lists: [(title: Phrase, names: [Phrase])] = [
            (
                Phrase(
                    "Probed, but declared nowhere; the stand-in listens there: ",
                    "被探测但未声明的端口，替身也监听它："),
                undeclaredProbePorts
            ),
            (
                Phrase("At the autoscaler's minimum: ", "按自动扩缩器的最小副本数运行："),
                application.workloads.filter { $0.autoscaler != nil }.map { Phrase($0.item.title) }
            ),
            (
                Phrase("Headless, but judged as if they had a cluster IP: ", "无头，但按有集群 IP 评判："),
                services.filter(\.item.isHeadless).map { Phrase($0.name) }
            ),
            (Phrase("No traffic to: ", "不发送流量："), application.services.withoutTraffic),
            (
                Phrase(
                    "On a network disk, which one node at a time attaches: ", "位于网络磁盘，同一时间只能挂到一个节点："
                ), volumes(on: .disk)
            ),
            (Phrase("On a disk of one node: ", "位于某个节点的磁盘："), volumes(on: .local)),
            (
                Phrase(
                    "On storage that all nodes share, or missing from the manifests: ",
                    "位于所有节点共享的存储，或清单中没有："), volumes(on: .shared)
            ),
            (
                Phrase(
                    "The requests come from a client that these policies admit: ", "请求来自这些策略允许的客户端："
                ),
                application.items.filter { $0.kind == .networkPolicy }.map { Phrase($0.title) }
            ),
            (
                Phrase("Missing, and made up: ", "缺失，已虚构："),
                trial.manifest.madeUp.map { Phrase($0.title) }
            ),
            (
                Phrase("Objects of other projects, left out: ", "属于其他项目，已略去："),
                application.foreignItems.map { Phrase($0.title) }
            ),
            (
                Phrase("Name of the release: ", "release 的名称："),
                input.hasChart ? [Phrase(InputReader.release)] : []
            ),
            (
                Phrase("Skipped, because they are not manifests: ", "不是清单，已跳过："),
                input.otherFiles.map { Phrase($0) }
            ),
        ]
        return [habits, cluster, traffic, delays]
            + lists.filter { !$0.names.isEmpty }.map { $0.title + Phrase.list($0.names) }
    }

    /// The probed ports that no container declares, and to which no Service sends traffic.
    private var undeclaredProbePorts: [Phrase] {
        application.workloads.flatMap { workload in
            let known =
                workload.servers.flatMap(Workload.declaredPorts)
                + application.services.ports(of: workload)
            return Set(workload.servers.flatMap(Workload.probedPorts)).subtracting(known).sorted()
                .map {
                    Phrase("\(workload.item.title):\($0)")
                }
        }
    }

    private func volumes(on storage: Storage) -> [Phrase] {
        let titles = application.workloads.flatMap(\.data.volumes).filter { $0.storage == storage }
            .map(\.title)
        return Set(titles).sorted().map { Phrase($0) }
    }

    private var cluster: Phrase {
        let count = setup.workers.count
        return Phrase(
            "Workers: \(count), each with \(Defaults.cpus) CPUs, \(Defaults.memory) GiB, and the labels, devices and drivers that the pods demand (--nodes). They are drained a minute apart. Seed: \(setup.seed).",
            "工作节点：\(count) 个，各有 \(Defaults.cpus) 个 CPU 和 \(Defaults.memory) GiB 内存，以及 Pod 要求的标签、设备和驱动（--nodes），每隔一分钟排空一个。种子：\(setup.seed)。"
        )
    }

    private var traffic: Phrase {
        let rate = TrafficRecord.requestsPerSecond
        return Phrase(
            "Each Service gets \(rate) requests a second at its cluster IP, each on a new connection, without retries.",
            "每个 Service 的集群 IP 每秒收到 \(rate) 个请求，每个请求使用新连接，不重试。")
    }

    private var delays: Phrase {
        Phrase(
            "Kubernetes' default delays: kube-proxy updates its rules at most once a second (an update takes an estimated 50ms); a dead node is noticed after 50s, and its pods are replaced 300s later.",
            "Kubernetes 的默认延迟：kube-proxy 每秒最多更新一次规则（每次估计耗时 50ms）；节点宕机 50s 后才被发现，再过 300s 其上的 Pod 才被替换。"
        )
    }

    private var habits: Phrase {
        let ending =
            switch setup.habits.onSigterm {
            case .finish: Phrase("finishes its open requests and exits", "处理完未结束的请求后退出")
            case .exit: Phrase("exits at once", "立即退出")
            case .ignore: Phrase("serves on until it is killed", "继续服务，直到被杀死")
            }
        let start = setup.habits.startText
        let answer = GoDuration.text(StandInServer.answerTime)
        return Phrase(
            "Every container runs a stand-in. It listens after \(start) (--start), answers in \(answer), and calls no other container or Service. On SIGTERM it {0} (--on-sigterm).",
            "每个容器都运行一个替身。替身在 \(start) 后开始监听（--start），在 \(answer) 内应答，不调用其他容器或 Service。收到 SIGTERM 时，它{0}（--on-sigterm）。",
            ending)
    }
}
