import API
import Diagnosis
import Phrases

/// A part of the input that the study could not judge, with the reason.
struct Unjudged {
    /// The name of the Service, object or folder that was not judged.
    let subject: String
    let reason: Phrase

    /// Returns an entry for each Service whose container has a preStop hook of unknown duration.
    /// Everything else about these Services is still judged.
    static func hooks(behind targets: [Target]) -> [Unjudged] {
        let reason = Phrase(
            "Its preStop hook calls the program, so the hook's length is unknown. A deleted pod loses requests unless the hook keeps the server running for about \(Defaults.preStopSeconds) seconds. The table assumes that the hook does so.",
            "它的 preStop 钩子调用程序本身，所以时长未知。如果钩子不能让服务器继续运行约 \(Defaults.preStopSeconds) 秒，被删除的 Pod 就会丢失请求。表格假定钩子做到了这一点。"
        )
        return targets.filter { target in
            target.workloads.contains { workload in
                guard let port = target.podPort(of: workload) else { return false }
                let isHookIrrelevant = TrialEvent.allCases.allSatisfy {
                    workload.reasonToAcceptOutage(in: $0) != nil
                }
                return PreStopHook(of: workload.server(at: port)) == .unknown && !isHookIrrelevant
            }
        }.map { Unjudged(subject: $0.name, reason: reason) }
    }

    /// Returns an entry for each target whose old and new pods write to the same volume during a
    /// rollout. Only the user knows whether the application in the pods tolerates that.
    static func sharedVolumes(behind targets: [Target]) -> [Unjudged] {
        let reason = Phrase(
            "In a rollout, the old and the new pod write to one volume. If the program locks its files or embeds a database, use the strategy Recreate. If two pods may share the volume, add a readiness probe and a preStop wait.",
            "滚动更新时，新旧 Pod 会写入同一个卷。如果程序会锁定文件或内嵌数据库，请使用 Recreate 策略。如果两个 Pod 可以共用这个卷，请添加就绪探针和 preStop 等待。"
        )
        return targets.filter { target in
            target.workloads.contains {
                $0.overlapsOnVolume && $0.volumeConflict == nil
            }
        }.map { Unjudged(subject: $0.name, reason: reason) }
    }

    /// Returns an entry for each workload whose real PostgreSQL image would refuse its volume. The
    /// stand-in starts with any volume, so a trial does not show this.
    static func refusedVolumes(in application: Application) -> [Unjudged] {
        let reason = Phrase(
            "The image postgres 18 and later, including latest, does not start with a volume at /var/lib/postgresql/data, unless PGDATA is set. The table assumes that it starts. Name the release that wrote your data, such as postgres:17, or mount a new volume at /var/lib/postgresql.",
            "从 18 版起（latest 也是如此），如果卷挂载在 /var/lib/postgresql/data 而又没有设置 PGDATA，postgres 镜像就无法启动。表格假定它能启动。请写明写入这些数据的版本（例如 postgres:17），或把新卷挂载到 /var/lib/postgresql。"
        )
        return application.workloads.filter {
            $0.hasRefusedPostgresVolume(among: application.items)
        }
        .map { Unjudged(subject: $0.item.title + $0.item.namespaceSuffix, reason: reason) }
    }

    /// Returns an entry for each built-in object that was left out, such as a webhook
    /// configuration.
    static func objects(of application: Application) -> [Unjudged] {
        let reason = Phrase(
            "It is left out, because it needs the real program or the real images.",
            "它需要真实的程序或镜像，所以被略去。")
        return application.unsupportedItems.map { Unjudged(subject: $0.title, reason: reason) }
    }

    static func folders(in input: InputReader.Notes) -> [Unjudged] {
        let reason = Phrase(
            "A chart or a kustomization is read only if you name its own folder.",
            "只有直接指定 chart 或 kustomization 的目录，它才会被读取。")
        return input.nestedFolders.map { Unjudged(subject: $0, reason: reason) }
    }
}
