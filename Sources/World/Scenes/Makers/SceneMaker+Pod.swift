import API
import Cluster
import Diagnosis
import Encoding
import Machine
import Phrases
import PodNetwork
import Simulation

/// `draw pod`: what a pod's containers know, where it comes from, and how they reach the API server.
extension SceneMaker {
    private static let accountPath = "/var/run/secrets/kubernetes.io/serviceaccount"
    /// **Unit**: variables, and files of one volume.
    private static let linksMax = 10

    func podScene(_ pod: Item) -> Scene {
        let hostname = pod.spec["hostname"].string ?? pod.name
        let call = exchanges.last { exchange in
            exchange.host == hostname
                && (exchange.request != nil
                    || exchange.distrust != nil
                        && exchange.connections.last?.target == cluster.apiEndpoint)
        }
        let containers = pod.spec.list("containers").map {
            ($0, reader.process(of: $0.text("name"), in: pod))
        }
        let ambassador = containers.firstIndex { $1.flatMap(Self.proxySocket) != nil }
        let hasFields = containers.contains {
            !variables(of: $0, $1, pod).isEmpty || !downwardMounts(of: $0, pod).isEmpty
        }
        let showsWayOut = call != nil || ambassador != nil || !hasFields
        var inside = pod.spec.list("initContainers").map {
            box(of: $0, reader.process(of: $0.text("name"), in: pod), in: pod, more: [])
        }
        let others = containers.indices.filter { $0 != ambassador }
        for index in others {
            let (spec, process) = containers[index]
            let account =
                showsWayOut && ambassador == nil && index == others.last
                ? credentials(of: process, pod, in: call) : []
            var command =
                index == others.last ? call.map { [Figure.text(typed($0.command))] } ?? [] : []
            if ambassador != nil, process?.files.exists(Self.accountPath) == true {
                command.insert(
                    .text(
                        Phrase(
                            "has the same three files, and need not read them", "也有同样的三个文件，但不必读取它们"),
                        .faint), at: 0)
            }
            inside.append(box(of: spec, process, in: pod, more: account + command))
        }
        if let ambassador, let process = containers[ambassador].1,
            let socket = Self.proxySocket(of: process)
        {
            let label = Phrase(
                "plain HTTP to \(socket), without token or certificate: the containers of a pod share one network, and with it localhost",
                "用普通 HTTP 连接 \(socket)，不需要令牌和证书：同一 pod 的容器共用一个网络，也共用 localhost")
            inside += others.isEmpty ? [] : [.arrow(label)]
            inside.append(
                box(
                    of: containers[ambassador].0, process, in: pod,
                    more: credentials(of: process, pod, in: nil)))
        }
        let (node, address) = (pod.spec.text("nodeName"), pod.status.text("podIP"))
        let title =
            Phrase(pod.title)
            + (node.isEmpty
                ? Phrase(", on no node yet", "，尚未分到节点") : Phrase(" on \(node)", "，位于 \(node)"))
            + (address.isEmpty ? "" : " (\(address))")
        let own = Figure.box(pod.title, title, .plain, inside)
        let isCaller =
            showsWayOut
            && (call != nil || containers.contains { $1?.files.exists(Self.accountPath) == true })
        return Scene(
            title: Phrase("What \(pod.title) knows, and where from", "\(pod.title) 知道什么，从何而来"),
            figures: (hasFields ? source(of: pod) : []) + [own]
                + (isCaller ? wayOut(call, isProxied: ambassador != nil) : []))
    }

    private func source(of pod: Item) -> [Figure] {
        let fields = [
            ("metadata.name", pod.name), ("metadata.namespace", pod.namespace),
            ("metadata.labels", pod.metadata.labels.selectorText),
            ("spec.nodeName", pod.spec.text("nodeName")),
            ("status.podIP", pod.status.text("podIP")),
        ].filter { !$1.isEmpty }.map { Phrase("\($0): \($1)") }
        return [
            .box(
                "object/\(pod.title)",
                Phrase("the pod object in the API server", "API 服务器中的 pod 对象"), .plain,
                [.text(.list(fields))]),
            .arrow(
                Phrase(
                    "The kubelet copies its fields into the containers, which send no request.",
                    "kubelet 把它的字段复制到容器中；容器不必发送任何请求。")),
        ]
    }

    /// Where the container's `kubectl proxy` listens; nil if it runs none.
    private static func proxySocket(of process: Process) -> PodNetwork.Endpoint? {
        sockets(of: process).first { $0.owner?.name == "kubectl" }?.local
    }

    private static func sockets(of process: Process) -> [Socket] {
        let table = process.machine.processes
        let ids = Set(table.all.compactMap { table[$0.id]?.hostID })
        return process.network.sockets.filter {
            $0.remote == nil && $0.owner.map { ids.contains($0.processID) } == true
        }
    }

    private func box(of container: Value, _ process: Process?, in pod: Item, more: [Figure])
        -> Figure
    {
        let name = container.text("name")
        let status =
            (pod.status.list("initContainerStatuses") + pod.status.list("containerStatuses")).first
        { $0.text("name") == name }
        let absent: Figure =
            status["state"]["terminated"]["exitCode"] == 0
            ? .text(Phrase("has ended well", "已正常结束"), .faint)
            : .text(Phrase("does not run", "没有在运行"), .bad)
        let isInit = pod.spec.list("initContainers").contains(container)
        var content = process == nil ? [absent] : []
        for socket in process.map(Self.sockets)?.prefix(4) ?? [] {
            let reach =
                socket.local.address.isLoopback
                ? Phrase(", which only this pod can reach", "，只有本 pod 能访问") : ""
            content.append(
                .text(
                    Phrase(
                        "\(socket.owner?.name ?? "") listens on \(socket.local)",
                        "\(socket.owner?.name ?? "") 监听 \(socket.local)") + reach))
        }
        let variables = variables(of: container, process, pod)
        if !variables.isEmpty {
            content.append(
                .text(
                    Phrase("Variables, set once when the container started:", "环境变量，只在容器启动时设置一次："),
                    .faint))
            content += Self.first(Self.linksMax, of: variables)
        }
        for (path, items) in downwardMounts(of: container, pod) {
            content.append(
                .text(
                    Phrase(
                        "Files in \(path), written again when a field changes:",
                        "\(path) 中的文件，字段变化后会重写："), .faint))
            content += Self.first(Self.linksMax, of: items.map { file($0, in: path, process, pod) })
        }
        content += Self.first(Self.linksMax, of: otherMounts(of: container, pod))
        return .box(
            "\(pod.title)/\(name)",
            (isInit ? Phrase("init container ", "init 容器 ") : Phrase("container ", "容器 "))
                + "\(name) (\(container.text("image")))", .plain,
            content + more)
    }

    // MARK: - The Downward API

    /// The field that a variable or a file takes, as the manifest names it.
    private static func field(of reference: Value, in pod: Item, container: String?) -> String? {
        if let path = reference["fieldRef"]?.text("fieldPath") { return path }
        guard let resource = reference["resourceFieldRef"] else { return nil }
        let owner = resource["containerName"].string ?? container ?? ""
        let amount = resource.text("resource").splitOnce(".").flatMap { group, name in
            pod.containers.first { $0.text("name") == owner }["resources"][group][name].string
        }
        let divisor =
            resource["divisor"].string.flatMap { $0 == "0" || $0 == "1" ? nil : " / " + $0 } ?? ""
        return (container == owner ? "" : owner + ": ") + resource.text("resource")
            + (amount.map { " " + $0 } ?? "") + divisor
    }

    /// The one label or annotation that `field` names, as the object has it now; nil for other fields.
    private static func present(_ field: String, in pod: Item) -> String? {
        field.wholeMatch(of: /metadata\.(labels|annotations)\['(.*)'\]/).map {
            pod.metadata.value[String($0.1)][String($0.2)].string ?? ""
        }
    }

    private func variables(of container: Value, _ process: Process?, _ pod: Item) -> [Figure.Link] {
        container.list("env").compactMap { variable in
            guard let source = variable["valueFrom"] else { return nil }
            let name = variable.text("name")
            let value = process?.environment[name]
            let shown = Phrase(name + (value.map { "=" + TextWidth.shortened($0, to: 60) } ?? ""))
            if let key = source["secretKeyRef"] {
                return Figure.Link("secret/\(key.text("name")): \(key.text("key"))", Phrase(name))
            }
            if let key = source["configMapKeyRef"] {
                return Figure.Link("configmap/\(key.text("name")): \(key.text("key"))", shown)
            }
            guard let field = Self.field(of: source, in: pod, container: container.text("name"))
            else { return nil }
            guard let now = Self.present(field, in: pod), let value, now != value else {
                return Figure.Link(Phrase(field), shown)
            }
            return Figure.Link(
                Phrase(field),
                shown + Phrase(", but the field is \"\(now)\" by now", "，而字段现在是“\(now)”"), .bad)
        }
    }

    private func mounts(of container: Value, _ pod: Item) -> [(path: String, volume: Value)] {
        container.list("volumeMounts").filter { $0.text("mountPath") != Self.accountPath }
            .compactMap { mount in
                pod.spec["volumes"]?.item(where: "name", is: mount.text("name")).map {
                    (mount.text("mountPath"), $0)
                }
            }
    }

    private static func downwardItems(of volume: Value) -> [Value] {
        ([volume] + (volume["projected"]?.list("sources") ?? [])).flatMap {
            $0["downwardAPI"]?.list("items") ?? []
        }
    }

    private func downwardMounts(of container: Value, _ pod: Item) -> [(
        path: String, items: [Value]
    )] {
        mounts(of: container, pod).map { ($0.path, Self.downwardItems(of: $0.volume)) }.filter {
            !$0.1.isEmpty
        }
    }

    private func file(_ item: Value, in folder: String, _ process: Process?, _ pod: Item)
        -> Figure.Link
    {
        let (name, field) = (item.text("path"), Self.field(of: item, in: pod, container: nil) ?? "")
        guard let text = process?.files.text(folder + "/" + name) else {
            return Figure.Link(Phrase(field), Phrase(name))
        }
        let lines = text.parts(between: "\n")
        // What the pod's author wrote comes before what the cluster has added.
        let (own, added) = (
            lines.filter { !$0.prefix { $0 != "=" }.contains("/") },
            lines.filter { $0.prefix { $0 != "=" }.contains("/") }
        )
        let shown = Phrase(
            "\(name): " + TextWidth.shortened((own + added).joined(separator: " "), to: 50))
        let map =
            field.hasPrefix("metadata.")
            ? pod.metadata.value[String(field.dropFirst(9))].stringMap : nil
        let isCurrent =
            Self.present(field, in: pod).map { $0 == text } ?? map?.allSatisfy {
                lines.contains("\($0.key)=\(GoText.quoted($0.value))")
            } ?? true
        return isCurrent
            ? Figure.Link(Phrase(field), shown)
            : Figure.Link(
                Phrase(field),
                shown
                    + Phrase(
                        " (old: the kubelet has not written it again yet)", "（旧值：kubelet 还没有重写）"),
                .bad)
    }

    private func otherMounts(of container: Value, _ pod: Item) -> [Figure.Link] {
        mounts(of: container, pod).filter { Self.downwardItems(of: $0.volume).isEmpty }.map {
            path, volume in
            let type = volume.object?.names.first { $0 != "name" } ?? ""
            let name = ["claimName", "secretName", "name", "path"].lazy.compactMap {
                volume[type][$0].string
            }.first
            return Figure.Link("\(type) \(name ?? volume.text("name"))", Phrase(path))
        }
    }

    // MARK: - The way to the API server

    /// The three files of the service account, and what the container's last `call` has made of them.
    private func credentials(of process: Process?, _ pod: Item, in call: Exchange?) -> [Figure] {
        guard let process else { return [] }
        guard let namespace = process.files.text(Self.accountPath + "/namespace") else {
            return [
                .text(
                    Phrase("has no token: the pod does not mount one", "没有令牌：这个 pod 没有挂载令牌"), .faint
                )
            ]
        }
        let account =
            "system:serviceaccount:\(pod.namespace):\(pod.spec.text("serviceAccountName"))"
        let request = call?.request?.effect
        var check = Figure.Link(
            "ca.crt", Phrase("checks the server's certificate", "验证服务器的证书"),
            request == nil ? .plain : .good)
        if call?.distrust != nil {
            check = Figure.Link(
                "ca.crt",
                Phrase("not used, so the server's certificate was refused", "没有使用，因此服务器的证书被拒绝"),
                .bad)
        } else if request?.isVerified == false {
            check = Figure.Link(
                "ca.crt",
                Phrase("not used: anybody could have played the server", "没有使用：任何人都可能冒充服务器"), .bad)
        }
        let token =
            request == nil || request?.user == account
            ? Figure.Link(
                "token", Phrase("says who asks: \(account)", "表明身份：\(account)"),
                request == nil ? .plain : .good)
            : Figure.Link(
                "token",
                Phrase("not sent, so the server does not know this pod", "没有发送，所以服务器不认识这个 pod"),
                .bad)
        return [
            .text(Phrase("Files in \(Self.accountPath):", "\(Self.accountPath) 中的文件："), .faint),
            .links([
                check, token,
                Figure.Link(
                    "namespace",
                    Phrase("goes into paths: ", "用在请求路径中：") + "/api/v1/namespaces/\(namespace)/..."),
            ]),
        ]
    }

    private func wayOut(_ call: Exchange?, isProxied: Bool) -> [Figure] {
        let address = "\(cluster.topology.kubernetesService):443"
        var label = Phrase(
            "HTTPS to the Service kubernetes, \(address)",
            "用 HTTPS 连接 Service kubernetes（\(address)）")
        if isProxied {
            label =
                label
                + Phrase("; the proxy checks the certificate and adds the token", "；代理负责验证证书并加上令牌")
        }
        guard let call, call.distrust == nil, let request = call.request else {
            let note =
                call?.distrust.map { Phrase("has got no request: \($0)", "没有收到请求：\($0)") }
                ?? Phrase("has got no request from this pod yet", "还没有收到这个 pod 的请求")
            return [
                .arrow(label, call == nil ? .plain : .bad),
                .box("kube-apiserver", Self.apiServer, .plain, [.text(note, .faint)]),
            ]
        }
        let hasToken = request.effect.user.hasPrefix("system:serviceaccount:")
        return [
            .arrow(label, cargo: hasToken ? "token" : ""),
            serverBox(request, stations: [.authentication, .authorization]),
        ]
    }
}
