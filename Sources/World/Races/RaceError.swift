package import Client
package import Phrases

/// Why a race cannot begin, or a move cannot be made.
package enum RaceError: Error, Sendable {
    /// No component has this name.
    case unknownComponent(String)
    /// The controller works on objects that a race cannot control.
    case cannotAct(String)
    /// The component's process is down, or the component is turned off.
    case isNotRunning(String)
    /// A second instance of a kubelet was asked for.
    case hasOneInstance(String)
    /// A leader election was asked for, and a kubelet is among the actors.
    case hasNoElection(String)
    /// Only the second instance is an actor, so the first instance would run without holding the Lease.
    case lacksFirstCandidate(String)
    case namedTwice(String)
    /// No actor has the safeguard that the setup asks to remove.
    case nobodyHas(Safeguard)
    case unknownResource(String)
    case unknownNamespace(String)
    case systemNamespace(String)
    case noRace
    /// The named component is not an actor in the running race.
    case isNoActor(String, actors: [String])
    /// Another terminal's move has not ended yet.
    case moveInProgress
    /// The actor has no key and no write. `moves` are the possible moves of all actors.
    case hasNothingToDo(String, moves: [Move])
    /// A write fault was requested, but the actor has no pending write.
    case hasNoWrite(String)
    /// The actor has no undelivered event for the resource.
    case hasNoEvent(String, resource: String, moves: [Move])

    /// What is wrong, and what to do next.
    package var text: Phrase {
        switch self {
        case .unknownComponent(let name):
            Phrase(
                "no component is called \(name). To list the names: race --list",
                "没有名为 \(name) 的组件。列出所有名称：race --list")
        case .cannotAct(let name):
            Phrase(
                "\(name) cannot be an actor: a race does not hold the objects that it works on. To list the others: race --list",
                "\(name) 不能成为参与者：竞态不会拦下它所处理的对象。列出其他组件：race --list")
        case .isNotRunning(let name):
            Phrase(
                "\(name) is not running. To list the running components: race --list",
                "\(name) 目前没有运行。列出正在运行的组件：race --list")
        case .hasOneInstance(let name):
            Phrase(
                "a node has only one kubelet. Use the name \(name)",
                "一个节点只有一个 kubelet。请使用名称 \(name)")
        case .hasNoElection(let name):
            Phrase(
                "a kubelet takes part in no leader election. Leave out \(name), or --elect",
                "kubelet 不参加领导者选举。请去掉 \(name) 或 --elect")
        case .lacksFirstCandidate(let name):
            Phrase(
                "an election needs both instances as actors: race \(name) \(name)-2 --elect",
                "选举需要两个实例都是参与者：race \(name) \(name)-2 --elect")
        case .namedTwice(let name):
            Phrase(
                "\(name) is named twice. To add a second instance, write NAME-2",
                "\(name) 出现了两次。要添加第二个实例，请写成 NAME-2")
        case .nobodyHas(let safeguard):
            Phrase(
                "no actor has the safeguard \(safeguard.rawValue). Add this actor: \(safeguard.actors[0])",
                "没有参与者带有保护措施 \(safeguard.rawValue)。请加入这个参与者：\(safeguard.actors[0])")
        case .unknownResource(let word):
            Phrase(
                "the API server has no resource \(word). See: kubectl api-resources",
                "API 服务器没有资源 \(word)。请查看：kubectl api-resources")
        case .unknownNamespace(let name):
            Phrase(
                "the API server shows no namespace \(name). See: kubectl get namespaces",
                "API 服务器上找不到命名空间 \(name)。请查看：kubectl get namespaces")
        case .systemNamespace(let name):
            Phrase(
                "the cluster itself needs the namespace \(name). Choose another namespace",
                "集群自身需要命名空间 \(name)。请另选一个命名空间")
        case .noRace:
            Phrase(
                "no race is running. Begin one like this: race replicaset",
                "目前没有进行中的竞态。可以这样开始：race replicaset")
        case .isNoActor(let name, let actors):
            Phrase(
                "\(name) is not an actor in this race. The actors are: \(actors.joined(separator: ", "))",
                "\(name) 不是这场竞态的参与者。参与者有：\(actors.joined(separator: "、"))")
        case .moveInProgress:
            Phrase("another move has not ended yet. Try again", "上一步还没有结束。请再试一次")
        case .hasNothingToDo(let name, let moves):
            Phrase("\(name) has nothing to do. ", "\(name) 目前无事可做。") + Self.advice(moves, for: name)
        case .hasNoWrite(let name):
            Phrase(
                "\(name) has no write ready, so no write can fail. See: step --list",
                "\(name) 没有待发送的写入，因此没有写入可以失败。请查看：step --list")
        case .hasNoEvent(let name, let resource, let moves):
            Phrase(
                "no event of \(resource) is on its way to \(name). ",
                "没有正在发往 \(name) 的 \(resource) 事件。") + Self.advice(moves, for: name)
        }
    }

    private static func advice(_ moves: [Move], for name: String) -> Phrase {
        let useful = moves.filter { $0.action.fault == nil }
        guard let move = useful.first(where: { $0.actor == name }) ?? useful.first else {
            return Phrase(
                "Change an object, or let time pass: clock advance 20s",
                "请修改某个对象，或让时间流逝：clock advance 20s")
        }
        return Phrase("One possible move is: \(move)", "可以走这一步：\(move)")
    }
}
