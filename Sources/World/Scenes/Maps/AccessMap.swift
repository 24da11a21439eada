import API
import Cluster
import Diagnosis
import Machine
import Phrases
import PodNetwork
import Simulation

/// The scene `access`: how a program in a pod reaches the API server, either directly or through an ambassador.
struct AccessMap {
    private let maker: SceneMaker
    private let pod: Item
    /// The containers' variables and mounts. In this scene, only the terminal shows them.
    private let contents: PodMap
    /// The last call that a typed command attempted from the pod.
    private let call: Exchange?
    /// Whether a later command has changed an object or connected to the pod. If so, the page hides the call's result.
    private let isCallOutdated: Bool
    /// The last connection to the pod's address, if nothing was listening there and nothing has changed since then.
    private let refusal: (exchange: Exchange, dialled: PodNetwork.Endpoint)?
    /// The pod's ambassador; nil if the pod has none, or the call bypassed it. `socket` is nil while it is not running.
    private let ambassador: (name: String, socket: PodNetwork.Endpoint?)?
    /// The names of the containers that are not running.
    private let stopped: [String]
    private let hasAccount: Bool
    /// The position of the program that talks to the API server.
    private let caller = Rect(380, 132, 140, 80)

    private static let application = Rect(34, 132, 120, 80)
    private static let token = Rect(406, 66, 88, 42)
    private static let authority = Rect(270, 291, 88, 42)

    init(_ maker: SceneMaker, _ pod: Item) {
        contents = PodMap(maker, pod)
        self.maker = maker
        self.pod = pod
        let call = maker.lastCall(from: pod)
        self.call = call
        let address = pod.status.text("podIP")
        func connection(of exchange: Exchange) -> Journey? {
            exchange.connections.last { "\($0.target.address)" == address && !$0.isRelayed }
        }
        let latest = maker.exchanges.last { exchange in
            exchange.run == call?.run || exchange.changesObjects || connection(of: exchange) != nil
        }
        isCallOutdated = latest?.run != call?.run
        if let latest, let journey = connection(of: latest), case .nobodyListens = journey.end {
            refusal = (latest, journey.dialled)
        } else {
            refusal = nil
        }
        let processes = pod.spec.list("containers").map { $0.text("name") }.compactMap { name in
            maker.reader.process(of: name, in: pod).map { (name: name, process: $0) }
        }
        let isDirect = call != nil && call?.request?.effect.proxy == nil
        let stoppedContainers: [Value] = pod.spec.list("containers").filter { container in
            !processes.contains { $0.name == container.text("name") }
        }
        stopped = stoppedContainers.map { $0.text("name") }
        if isDirect {
            ambassador = nil
        } else if let proxy = processes.first(where: {
            SceneMaker.proxySocket(of: $0.process) != nil
        }) {
            ambassador = (proxy.name, SceneMaker.proxySocket(of: proxy.process))
        } else if let proxy = stoppedContainers.first(where: Self.namesProxy) {
            ambassador = (proxy.text("name"), nil)
        } else {
            ambassador = nil
        }
        let mounts: [Value] = stoppedContainers.flatMap { $0.list("volumeMounts") }
        hasAccount =
            processes.contains { $0.process.files.exists(Feed.accountPath + "/token") }
            || mounts.contains { $0.text("mountPath") == Feed.accountPath }
    }

    /// Whether the image or the command of `container` names `kubectl proxy`.
    private static func namesProxy(_ container: Value) -> Bool {
        let words = [container.text("image")] + container.texts("command") + container.texts("args")
        return words.contains { $0.contains("kubectl") } && words.contains { $0.contains("proxy") }
    }

    private var request: Exchange.Request? { call?.distrust == nil ? call?.request : nil }
    private var hasToken: Bool { request?.effect.user.hasPrefix("system:serviceaccount:") == true }
    /// Whether the server has turned down the token that came with the request.
    private var isTokenRefused: Bool { request?.effect.refusedBy == .authentication }
    private var check: Rect { Rect(around: Point(caller.centre.x, 312), 128, 80) }
    private func gate(_ index: Int) -> Rect { Rect(730, 122 + 84 * index, 208, 60) }
    private var certificate: Rect { Rect(730, 290, 140, 44) }

    private var inwards: Path {
        Path(Self.application.right.moved(y: -20), caller.left.moved(y: -20))
    }
    private var fromToken: Path { Path(Self.token.bottom, caller.top) }
    private var fromAuthority: Path { Path(Self.authority.right, check.left) }
    private var fromServer: Path { Path(certificate.left, check.right) }
    private var toServer: Path { Path(caller.right.moved(y: -20), gate(0).left) }

    /// The path of the response, from the last gate that the request reached back to the application.
    private var answer: [Path] {
        let start = isTokenRefused ? gate(0).left.moved(y: 20) : gate(1).left
        let end = caller.right.moved(y: 24)
        return [Path(start, Point(700, start.y), Point(700, end.y), end)]
            + (ambassador == nil
                ? [] : [Path(caller.left.moved(y: 24), Self.application.right.moved(y: 24))])
    }

    /// The result of checking the server's certificate.
    private var trust: (state: Shape.State, label: Phrase) {
        if call == nil { return (.plain, Phrase("genuine?", "可信吗？")) }
        if call?.distrust != nil { return (.bad, Phrase("refused", "已拒绝")) }
        return ambassador != nil || request?.effect.isVerified == true
            ? (.good, Phrase("genuine", "可信")) : (.busy, Phrase("not checked", "未验证"))
    }

    /// How far the call has got.
    private enum Stage: Comparable { case begun, checked, sent, judged, over }

    private func shapes(_ stage: Stage) -> [Shape] {
        let mark = PodMark(pod)
        let others = pod.spec.list("containers").map { $0.text("name") }.filter {
            $0 != ambassador?.name
        }
        let program = Phrase(call?.program ?? "")
        let application = call == nil ? Phrase("application", "应用") : program
        let own = Rect(258, 38, 276, 332)
        let name = ambassador?.name ?? (others.count == 1 ? others[0] : "")
        let isStopped = name.isEmpty ? stopped == others : stopped.contains(name)
        let notRunning = Phrase("not running", "未运行")
        let socket: Phrase = ambassador?.socket.map { Phrase("\($0)") } ?? ""
        let frame = Shape(
            .frame, pod.argument,
            ambassador == nil ? Rect(own.x - 12, 8, own.width + 24, 374) : Rect(8, 8, 538, 374),
            "pod \(mark.label)", thing: pod.argument, names: [pod.name])
        func band(_ id: String, _ box: Rect, of name: String, isStopped: Bool) -> Shape {
            let band = Shape(
                .band, id, box, Phrase("container \(name)", "容器 \(name)"),
                state: isStopped ? .off : .plain, names: [name])
            guard let container = contents.containers.first(where: { $0.names == [name] }) else {
                return band.inTerminal(as: .group(limit: .max))
            }
            return band.with { $0.terminalWords = container.words }
                .holding(container.parts.terminalOnly)
        }
        let command = call.map { [Shape.line(maker.typed($0.command))] } ?? []
        let first = ambassador == nil ? name : others.first ?? ""
        var inside = pod.containers.map { $0.text("name") }.filter { $0 != first && $0 != name }.map
        {
            band("", .zero, of: $0, isStopped: false)
        }
        if let ambassador {
            let state: Shape.State = stopped.contains(first) ? .off : .plain
            let card = Shape(
                .card, "application", Self.application, application,
                note: state == .off ? notRunning : Phrase("sends no token", "不发送令牌"), state: state)
            let address = ambassador.socket.map { "\($0)" } ?? "localhost"
            let way = Phrase(
                "plain HTTP to \(address), without token or certificate: the containers of a pod share one network, and with it localhost",
                "用普通 HTTP 连接 \(address)，不需要令牌和证书：同一 Pod 的容器共用一个网络，也共用 localhost")
            let files = Phrase(
                "has the same three files, and need not read them", "也有同样的三个文件，但不必读取它们")
            inside += [
                band(
                    "application's container", Rect(20, 38, 148, 332), of: first,
                    isStopped: state == .off
                )
                .holding(
                    [.pageOnly([card])] + (hasAccount ? [.line(files, .faint)] : []) + command),
                Shape(wire: "inwards", inwards, isStopped ? .off : state).inTerminal(
                    as: .arrow, way),
                Shape(.tag, "plain", Rect(170, 102, 86, 16), Phrase("plain HTTP", "普通 HTTP")),
                Shape(.tag, "localhost", Rect(170, 118, 86, 16), "localhost", names: ["localhost"]),
            ]
        }
        let card = Shape(
            .card, "caller", caller, ambassador == nil ? application : "kubectl proxy",
            note: isStopped ? notRunning : socket, state: isStopped ? .off : .plain)
        inside.append(
            band("caller's container", own, of: name, isStopped: isStopped)
                .holding(
                    [.pageOnly([card])] + credentials(stage) + (ambassador == nil ? command : [])))
        let address = "\(maker.cluster.topology.kubernetesService):443"
        let way =
            Phrase(
                "HTTPS to the Service kubernetes, \(address)",
                "用 HTTPS 连接 Service kubernetes（\(address)）")
            + (ambassador == nil
                ? ""
                : Phrase("; the proxy checks the certificate and adds the token", "；代理负责验证证书并加上令牌"))
        let isDistrusted = stage >= .checked && trust.state == .bad
        let outside = [
            Shape(
                wire: "request's way", toServer,
                isDistrusted ? .off : stage >= .sent && hasToken ? .good : .plain
            )
            .inTerminal(
                as: .arrow, way, value: hasToken ? "token" : "", tone: isDistrusted ? .bad : .plain),
            server(stage),
        ]
        return contents.origin.terminalOnly + [
            frame.inTerminal(SceneMaker.heading(of: pod)).holding(inside)
        ] + (hasAccount || call != nil ? outside : [.pageOnly(outside)])
    }

    /// The current shapes. The page shows an outdated call as not yet made, but the terminal shows its result.
    private var present: [Shape] {
        isCallOutdated ? [.pageOnly(shapes(.begun))] + shapes(.over).terminalOnly : shapes(.over)
    }

    private func credentials(_ stage: Stage) -> [Shape] {
        let trust = stage >= .checked ? trust : (.plain, Phrase("genuine?", "可信吗？"))
        let isSent = stage >= .sent && request != nil
        func paper(_ name: String, _ box: Rect, isUsed: Bool?, _ way: Path, _ effect: Phrase)
            -> [Shape]
        {
            let state: Shape.State =
                !hasAccount ? .off : isUsed.map { $0 ? .good : .faint } ?? .plain
            let note =
                !hasAccount
                ? Phrase("missing", "不存在") : isUsed == false ? Phrase("not used", "未使用") : ""
            let paper = Shape(
                .paper, name, box, Phrase(name), note: note, state: state, names: [name])
            return [
                paper.inTerminal(
                    as: .link, Phrase(name), value: effect,
                    tone: isUsed == false ? .bad : nil)
            ]
                + (hasAccount && isUsed != false ? [Shape(wire: "from \(name)", way, state)] : [])
        }
        let channel =
            !isSent
            ? "HTTPS"
            : isTokenRefused
                ? Phrase("HTTPS, token refused", "HTTPS，令牌被拒绝")
                : hasToken
                    ? Phrase("HTTPS with token", "HTTPS，带令牌")
                    : Phrase("HTTPS, no token", "HTTPS，无令牌")
        let account =
            "system:serviceaccount:\(pod.namespace):\(pod.spec.text("serviceAccountName"))"
        let isTokenUsed = isSent && !isTokenRefused ? hasToken : nil
        let identity =
            isTokenUsed == false
            ? Phrase("not sent, so the server does not know this pod", "没有发送，所以服务器不认识这个 Pod")
            : Phrase("says who asks: \(account)", "表明身份：\(account)")
        let proof =
            switch trust.state {
            case .bad:
                Phrase("not used, so the server's certificate was refused", "没有使用，因此服务器的证书被拒绝")
            case .busy: Phrase("not used: anybody could have played the server", "没有使用：任何人都可能冒充服务器")
            default: Phrase("checks the server's certificate", "验证服务器的证书")
            }
        let paths =
            Phrase("goes into paths: ", "用在请求路径中：") + "/api/v1/namespaces/\(pod.namespace)/..."
        let files =
            paper(
                "ca.crt", Self.authority,
                isUsed: trust.state == .plain ? nil : trust.state == .good, fromAuthority, proof)
            + paper("token", Self.token, isUsed: isTokenUsed, fromToken, identity)
        let heading = Phrase("Files in \(Feed.accountPath):", "\(Feed.accountPath) 中的文件：")
        let none = Phrase("has no token: the pod does not mount one", "没有令牌：这个 Pod 没有挂载令牌")
        let listing: [Shape] =
            hasAccount
            ? [.line(heading, .faint)] + files + [.link("namespace", paths)]
            : [.line(none, .faint), .pageOnly(files)]
        return listing + [
            Shape(
                .diamond, "check", check, trust.label,
                state: trust.state == .plain ? .faint : trust.state
            ).inTerminal(as: .hidden),
            Shape(wire: "certificate's way", fromServer, trust.state),
            Shape(
                wire: "trust", Path(check.top, caller.bottom),
                trust.state == .bad ? .off : trust.state,
                head: trust.state == .bad ? .none : .arrow),

            Shape(
                .tag, "channel", Rect(550, 116, 164, 18), channel),
        ]
    }

    private func server(_ stage: Stage) -> Shape {
        var who = Shape(.card, "who", gate(0), ClusterMap.gates[0])
        var allowed = Shape(.card, "allowed", gate(1), ClusterMap.gates[1])
        if let effect = request?.effect, stage >= .sent {
            let isKnown = effect.refusedBy != .authentication
            who.note =
                !isKnown
                ? Phrase("token refused: 401", "令牌被拒绝：401")
                : Phrase(
                    effect.user.replacing("system:serviceaccount:", with: "account ").replacing(
                        "system:", with: ""))
            who.state = !isKnown ? .bad : effect.user == "system:anonymous" ? .busy : .good
            if stage >= .judged, isKnown {
                let isRefused = effect.refusedBy == .authorization
                allowed.note = isRefused ? Phrase("no: 403", "否：403") : Phrase("yes", "是")
                allowed.state = isRefused ? .bad : .good
            }
        }
        let status = stage == .over ? request?.effect.status : nil
        let reply: [Shape] =
            status.map { status -> [Shape] in
                let state: Shape.State = status < 400 ? .good : .bad
                let wires = answer.enumerated().map { Shape(wire: "answer \($0)", $1, state) }
                return wires
                    + [
                        Shape(
                            .tag, "status", Rect(570, 204, 120, 18),
                            Phrase("answer \(status)", "响应 \(status)"), state: state)
                    ]
            } ?? []
        let parts = [
            who, allowed,
            Shape(
                .paper, "certificate", certificate, Phrase("certificate", "证书"),
                note: Phrase("of the server", "属于服务器")),
            Shape(
                wire: "between the gates", Path(gate(0).bottom, gate(1).top),
                allowed.state == .plain ? .plain : .good),
        ]
        let silence =
            call?.distrust.map { Phrase("has got no request: \($0)", "没有收到请求：\($0)") }
            ?? Phrase("has got no request from this pod yet", "还没有收到这个 Pod 的请求")
        let verdicts = request.map {
            [SceneMaker.line(of: $0)] + SceneMaker.stations(of: $0).prefix(2)
        }
        return Examiner.Component.apiServer.shape(
            .frame, Rect(716, 8, 236, 374), isRunning: maker.cluster.apiServer != nil
        )
        .inTerminal(tone: request?.effect.status ?? 0 >= 400 ? .bad : nil)
        .holding([.pageOnly(parts + reply)] + (verdicts ?? [.line(silence, .faint)]))
    }

    /// The picture of a connection that the pod has refused.
    private func scene(ofRefused exchange: Exchange, to dialled: PodNetwork.Endpoint) -> Scene {
        let client = Rect(570, 14, 130, 30)
        let way = Path(client.bottom, Point(client.centre.x, 70), Point(554, 70))
        let rest = shapes(.begun)
        let before = rest + [Shape(.terminal, "client", client, Phrase(exchange.program))]
        let verdict = [
            Shape(wire: "refused way", way, .bad, head: .cross),
            Shape(
                .tag, "refused", Rect(556, 80, 150, 18), Phrase("connection refused", "连接被拒绝"),
                state: .bad),
        ]
        let caption = Phrase(
            "The pod refuses the connection: no program listens at \(dialled).",
            "Pod 拒绝了连接：没有程序在 \(dialled) 上监听。")
        let hop = Hop(
            key: "refused", caption: caption, shapes: before + verdict,
            flights: [Flight([way], state: .bad, head: .cross).marked(at: nil)], lit: ["client"])
        return Scene(
            kind: .access, title: SceneMaker.title(of: pod),
            shapes: [.pageOnly(before + verdict)] + present.terminalOnly + [.line(caption, .bad)],
            caption: caption,
            film: Film("access \(exchange.run)", maker.typed(exchange.command), [hop]), atRest: rest
        )
    }

    var scene: Scene {
        if let refusal { return scene(ofRefused: refusal.exchange, to: refusal.dialled) }
        let caption =
            if !stopped.isEmpty {
                Phrase(
                    "Containers that are not running: {0}.", "未运行的容器：{0}。",
                    Phrase.list(stopped.map { Phrase($0) }))
            } else if ambassador != nil, call == nil {
                Phrase(
                    "The application talks to the ambassador, and the ambassador to the API server.",
                    "应用与 ambassador 通信，ambassador 再与 API 服务器通信。")
            } else if ambassador != nil {
                Phrase(
                    "The ambassador checks the server's certificate, and adds the token.",
                    "ambassador 负责验证服务器的证书，并加上令牌。")
            } else if call == nil {
                Phrase(
                    "No command in this pod has sent a request to the API server yet.",
                    "这个 Pod 中还没有命令向 API 服务器发送过请求。")
            } else {
                Phrase(
                    "ca.crt proves who the server is, and the token proves who the client is.",
                    "ca.crt 用来确认服务器的身份，令牌用来证明客户端的身份。")
            }
        let current = isCallOutdated ? nil : call
        return Scene(
            kind: .access, title: SceneMaker.title(of: pod),
            shapes: present, caption: caption,
            film: current.flatMap(film), atRest: current == nil ? nil : shapes(.begun))
    }

    private func film(of call: Exchange) -> Film? {
        let details = request.map(ClusterMap.details) ?? [call.distrust ?? ""]
        let line =
            request.map {
                Phrase(
                    "\($0.effect.method) \($0.effect.resource.isEmpty ? $0.effect.path : $0.effect.resource)"
                )
            } ?? ""
        let who =
            ambassador == nil
            ? Phrase(call.program, call.program + " ") : Phrase("The ambassador", "ambassador ")
        var hops: [Hop] = []
        func add(
            _ key: String, _ caption: Phrase, _ stage: Stage, _ flights: [Flight], lit: [String]
        ) {
            hops.append(
                Hop(
                    key: key, caption: caption, shapes: shapes(stage), flights: flights, lit: lit,
                    details: details))
        }
        if ambassador != nil {
            add(
                "inwards",
                Phrase(
                    "The application sends plain HTTP to localhost, without credentials.",
                    "应用向 localhost 发送普通 HTTP 请求，不带任何凭据。"),
                .begun, [Flight([inwards], line)], lit: ["application"])
        }
        let verdict =
            switch trust.state {
            case .good:
                Phrase(
                    "{0} checks the server's certificate against ca.crt.", "{0}用 ca.crt 验证服务器的证书。",
                    who)
            case .bad:
                Phrase(
                    "{0} cannot verify the server's certificate, and sends no request.",
                    "{0}无法验证服务器的证书，因此没有发送请求。", who)
            default:
                Phrase(
                    "{0} does not check the certificate, so anybody could pose as the server.",
                    "{0}没有验证证书，因此任何人都可能冒充服务器。", who)
            }
        add(
            "certificate", verdict, .checked,
            [
                Flight(
                    [fromServer], Phrase("certificate", "证书"), state: trust.state,
                    head: trust.state == .bad ? .cross : .arrow)
            ]
                + (trust.state == .good ? [Flight([fromAuthority], state: .good)] : []),
            lit: ["check"])
        if let effect = request?.effect {
            add(
                "request",
                isTokenRefused
                    ? Phrase(
                        "The request carries a token that the server does not accept.",
                        "请求带有令牌，但服务器不接受它。")
                    : hasToken
                        ? Phrase(
                            "{0} adds the token to the request. It tells the server who asks.",
                            "{0}在请求中加上令牌，告诉服务器是谁在请求。", who)
                        : Phrase(
                            "The request has no token, so the server does not know this pod.",
                            "请求没有令牌，所以服务器不认识这个 Pod。"),
                .sent,
                [
                    Flight(
                        (hasToken ? [fromToken] : []) + [toServer], line,
                        cargo: hasToken || isTokenRefused ? Phrase("token", "令牌") : "",
                        rest: toServer.middle)
                ],
                lit: ["caller", "who"])
            let isRefused = effect.refusedBy == .authorization
            add(
                "answer",
                isRefused
                    ? Phrase(
                        "No role allows this user the request, so the server answers 403.",
                        "没有角色允许这个用户发出这个请求，服务器返回 403。")
                    : Phrase("The server answers \(effect.status).", "服务器返回 \(effect.status)。"),
                .judged,
                [
                    Flight(
                        answer,
                        "\(effect.status)", state: effect.status < 400 ? .good : .bad,
                        rest: Point(624, 196)
                    ).marked(at: nil)
                ],
                lit: [isTokenRefused ? "who" : "allowed"])
        }
        return Film("access \(call.run)", maker.typed(call.command), hops)
    }
}

extension Exchange {
    /// Whether the exchange wrote an object. `kubectl exec` and `kubectl auth can-i` are not considered writes.
    fileprivate var changesObjects: Bool {
        requests.contains { request in
            let resource = request.effect.resource
            return request.isWrite && request.effect.status < 400 && !resource.contains("/")
                && !resource.hasSuffix("reviews")
        }
    }
}
