import Phrases

/// A Kubernetes term that `help TERM` explains in two sentences.
package struct Term: Sendable {
    /// The usual name, followed by the synonyms under which a learner may look the term up.
    private let names: [String]
    private let chineseName: String
    /// The number of the lab that teaches the term.
    package let lab: Int
    private let text: Phrase

    private init(_ names: String, _ chineseName: String, lab: Int, _ text: Phrase) {
        self.names = names.split(separator: " ").map(String.init)
        self.chineseName = chineseName
        self.lab = lab
        self.text = text
    }

    /// Finds a term by its English or Chinese name. Ignores case, hyphens and a plural `s`.
    package static func named(_ word: String) -> Term? {
        func plain(_ name: String) -> String { name.lowercased().filter { $0 != "-" && $0 != " " } }
        let word = plain(word)
        return all.first { term in
            (term.names + [term.chineseName]).map(plain).contains { $0 == word || $0 + "s" == word }
        }
    }

    /// The term's name, with its Chinese name if that differs.
    var heading: String {
        chineseName.lowercased() == names[0].lowercased()
            ? names[0] : "\(names[0]) (\(chineseName))"
    }

    func explanation(in language: Language) -> [String] {
        [text, Phrase("Learn more in: lab \(lab)", "深入学习：lab \(lab)")].map { $0[language] }
    }

    static let all = [
        Term(
            "pod po", "Pod", lab: 0,
            Phrase(
                "A pod is one or more containers that run together on one node and share an address. It is the smallest thing that Kubernetes starts.",
                "Pod 是在同一个节点上一起运行、共用一个地址的一个或多个容器。它是 Kubernetes 启动的最小单位。")),
        Term(
            "node", "节点", lab: 0,
            Phrase(
                "A node is a machine of the cluster. Its kubelet runs the pods that are assigned to it.",
                "节点是集群中的一台机器。节点上的 kubelet 运行分配给它的 Pod。")),
        Term(
            "Deployment deploy", "Deployment", lab: 11,
            Phrase(
                "A Deployment keeps a given number of identical pods running. When its template changes, it replaces the pods a few at a time.",
                "Deployment 让指定数量的相同 Pod 保持运行。模板改变时，它会分批替换这些 Pod。")),
        Term(
            "ReplicaSet rs", "ReplicaSet", lab: 10,
            Phrase(
                "A ReplicaSet keeps the number of pods that match its selector at the wanted count. A Deployment has one for each version of its template.",
                "ReplicaSet 让匹配其选择器的 Pod 保持在期望的数量。Deployment 的每个模板版本各有一个 ReplicaSet。")),
        Term(
            "DaemonSet", "DaemonSet", lab: 10,
            Phrase(
                "A DaemonSet runs one pod on each eligible node. A new node gets its pod automatically.",
                "DaemonSet 在每个符合条件的节点上运行一个 Pod。新节点会自动得到它的 Pod。")),
        Term(
            "Job", "Job", lab: 10,
            Phrase(
                "A Job runs pods until a given number of them have succeeded. A pod that has succeeded is not started again.",
                "Job 不断运行 Pod，直到指定数量的 Pod 成功结束。已成功的 Pod 不会再次启动。")),
        Term(
            "StatefulSet", "StatefulSet", lab: 12,
            Phrase(
                "A StatefulSet gives each of its pods a fixed name and its own volume claims. A replacement gets the same name and the same data.",
                "StatefulSet 给每个 Pod 一个固定的名称和各自的卷声明。替换后的 Pod 沿用原来的名称和数据。")),
        Term(
            "Service svc", "Service", lab: 14,
            Phrase(
                "A Service is a fixed address for the pods that match its selector. Connections to that address go to one of the ready pods.",
                "Service 为匹配其选择器的 Pod 提供一个固定的地址。发往该地址的连接会转给其中一个就绪的 Pod。")),
        Term(
            "endpoint endpointslice", "端点", lab: 14,
            Phrase(
                "An endpoint is the address and port of one pod behind a Service. EndpointSlices list the endpoints, and whether each is ready.",
                "端点是 Service 背后某个 Pod 的地址和端口。EndpointSlice 列出这些端点，以及它们是否就绪。")),
        Term(
            "label", "标签", lab: 10,
            Phrase(
                "A label is a key and a value on an object. Selectors use labels to find objects.",
                "标签是对象上的一对键和值。选择器通过标签查找对象。")),
        Term(
            "selector", "选择器", lab: 10,
            Phrase(
                "A selector is a condition on labels, such as app=web. Controllers and Services find their pods with it.",
                "选择器是针对标签的条件，例如 app=web。控制器和 Service 用它查找自己的 Pod。")),
        Term(
            "namespace", "命名空间", lab: 15,
            Phrase(
                "A namespace is a group of objects whose names must be unique within it. Deleting a namespace deletes all its objects.",
                "命名空间是一组对象，名称只需在组内唯一。删除命名空间会删除其中的所有对象。")),
        Term(
            "apiserver kube-apiserver", "API 服务器", lab: 1,
            Phrase(
                "The API server checks every request and stores the objects in etcd. All other components read and write through it.",
                "API 服务器检查每个请求，并把对象存入 etcd。其他组件都通过它读写。")),
        Term(
            "admission", "准入", lab: 1,
            Phrase(
                "Admission is the stage after authorization in which plugins may change or refuse an object. It runs for writes, and not for reads.",
                "准入是授权之后的阶段，插件可以在此修改或拒绝对象。它只处理写请求，不处理读请求。")),
        Term(
            "RBAC role rolebinding", "基于角色的访问控制", lab: 30,
            Phrase(
                "RBAC decides who may do what. A role lists verbs and resources, and a binding gives the role to users, groups or service accounts.",
                "RBAC 决定谁能做什么。角色列出动词和资源，绑定把角色授予用户、组或服务账户。")),
        Term(
            "ServiceAccount sa", "服务账户", lab: 6,
            Phrase(
                "A ServiceAccount is the identity of a pod's programs. The pod gets a token with which it proves that identity to the API server.",
                "服务账户是 Pod 中程序的身份。Pod 会得到一个令牌，用来向 API 服务器证明这个身份。")),
        Term(
            "watch", "监听", lab: 2,
            Phrase(
                "A watch is a request that stays open. The API server sends a message on it whenever a watched object changes.",
                "监听是一个一直保持打开的请求。对象每变化一次，API 服务器就通过它发送一条消息。")),
        Term(
            "controller", "控制器", lab: 9,
            Phrase(
                "A controller is a loop that compares what an object asks for with what exists. It acts until the two agree.",
                "控制器是一个循环，它比较对象的期望状态和实际状态。它会不断采取行动，直到两者一致。")),
        Term(
            "informer cache", "informer", lab: 9,
            Phrase(
                "An informer lists objects once and then watches them, and so keeps a copy in memory. A controller reads that copy, which can be a little out of date.",
                "informer 先列举一次对象，再持续监听，从而在内存中保留一份副本。控制器读取的是这份副本，它可能略微过时。")),
        Term(
            "reconcile sync", "调谐", lab: 9,
            Phrase(
                "To reconcile is to bring one object's actual state in line with its spec. A controller does so whenever it takes the object's key from its queue.",
                "调谐就是让一个对象的实际状态与它的 spec 一致。控制器每次从队列中取出该对象的键，就调谐一次。")),
        Term(
            "resourceVersion", "资源版本", lab: 21,
            Phrase(
                "The resourceVersion of an object changes with each write. An update that carries an old one is refused with a conflict, so that nobody's change is lost.",
                "对象的 resourceVersion 在每次写入时都会改变。带着旧版本的更新会因冲突被拒绝，这样谁的修改都不会丢失。")),
        Term(
            "finalizer", "终结器", lab: 15,
            Phrase(
                "A finalizer is a name in an object's metadata that delays its deletion. The object is deleted once a controller has cleaned up and removed the name.",
                "终结器是对象元数据中的一个名称，它会推迟对象的删除。控制器完成清理并去掉这个名称之后，对象才会消失。")),
        Term(
            "ownerReference owner", "属主引用", lab: 15,
            Phrase(
                "An ownerReference names the object that owns this one. The garbage collector deletes an object whose owners are all gone.",
                "属主引用说明这个对象属于谁。属主全部消失后，垃圾回收器会删除这个对象。")),
        Term(
            "scheduler", "调度器", lab: 17,
            Phrase(
                "The scheduler chooses a node for each pod that has none. It filters out the nodes that do not fit, and scores the rest.",
                "调度器为每个还没有节点的 Pod 选择节点。它先过滤掉不合适的节点，再给其余节点打分。")),
        Term(
            "taint", "污点", lab: 17,
            Phrase(
                "A taint on a node keeps away the pods that do not tolerate it. With the effect NoExecute, it also evicts those that run there.",
                "节点上的污点会挡住不容忍它的 Pod。效果为 NoExecute 时，它还会驱逐已在节点上运行的这类 Pod。")),
        Term(
            "toleration", "容忍度", lab: 17,
            Phrase(
                "A toleration lets a pod run on a node despite a taint. It does not make the scheduler prefer that node.",
                "容忍度让 Pod 可以在带有污点的节点上运行。它并不会把 Pod 吸引到该节点。")),
        Term(
            "affinity", "亲和性", lab: 18,
            Phrase(
                "Affinity asks for a pod to be placed on certain nodes, or near certain pods. Anti-affinity asks for the opposite.",
                "亲和性要求把 Pod 放到某些节点上，或者放到某些 Pod 附近。反亲和性的要求正好相反。")),
        Term(
            "kubelet", "kubelet", lab: 24,
            Phrase(
                "The kubelet is the agent on each node. It starts the containers of the node's pods, and reports their status.",
                "kubelet 是每个节点上的代理程序。它启动本节点上各个 Pod 的容器，并汇报它们的状态。")),
        Term(
            "kube-proxy", "kube-proxy", lab: 26,
            Phrase(
                "kube-proxy runs on each node and watches Services and their endpoints. It writes the rules that send a Service's connections to its pods.",
                "kube-proxy 在每个节点上运行，监听 Service 及其端点。它写入规则，把发往 Service 的连接转给对应的 Pod。")),
        Term(
            "CNI", "容器网络接口", lab: 27,
            Phrase(
                "CNI is the interface through which a container runtime calls a network plugin. The plugin gives a new pod its interface and its address.",
                "CNI 是容器运行时调用网络插件的接口。插件为新的 Pod 配置网卡和地址。")),
        Term(
            "etcd", "etcd", lab: 20,
            Phrase(
                "etcd is the key-value store that holds all objects of a cluster. Of the components, only the API server talks to it.",
                "etcd 是保存集群所有对象的键值存储。在各个组件中，只有 API 服务器直接访问它。")),
        Term(
            "quorum", "法定人数", lab: 23,
            Phrase(
                "A quorum is more than half of etcd's members, such as three of five. Without one, etcd elects no leader and accepts no write.",
                "法定人数是指超过半数的 etcd 成员，例如五个中的三个。达不到法定人数，etcd 就选不出领导者，也不接受写入。")),
        Term(
            "leader", "领导者", lab: 23,
            Phrase(
                "The leader is the member of etcd that puts all writes in order. When the others stop hearing from it, they elect a new one.",
                "领导者是 etcd 中为所有写入排序的成员。其他成员收不到它的消息时，会选出新的领导者。")),
        Term(
            "Lease", "租约", lab: 13,
            Phrase(
                "A Lease is a small object that its holder renews every few seconds. Kubelets use Leases as their heartbeat, and components use them to elect a leader.",
                "租约是一个小对象，持有者每隔几秒续约一次。kubelet 用它表明自己还活着，组件用它选举领导者。")),
        Term(
            "PersistentVolume pv", "持久卷", lab: 16,
            Phrase(
                "A PersistentVolume is a piece of storage that outlives pods. A pod uses it through a claim.",
                "持久卷是一块比 Pod 存在得更久的存储。Pod 通过声明来使用它。")),
        Term(
            "PersistentVolumeClaim pvc claim", "持久卷声明", lab: 16,
            Phrase(
                "A PersistentVolumeClaim asks for storage of a size and an access mode. It is bound to one volume that fits.",
                "持久卷声明申请指定大小和访问模式的存储。它会绑定到一个符合要求的卷。")),
        Term(
            "StorageClass", "存储类", lab: 28,
            Phrase(
                "A StorageClass names a provisioner and its parameters. The provisioner creates a volume for each claim of that class.",
                "存储类指定一个制备器及其参数。制备器为该类的每个声明创建一个卷。")),
        Term(
            "ConfigMap", "ConfigMap", lab: 40,
            Phrase(
                "A ConfigMap holds settings as keys and values. A pod gets them as variables or as files.",
                "ConfigMap 以键和值的形式保存配置。Pod 以环境变量或文件的形式得到它们。")),
        Term(
            "Secret", "Secret", lab: 40,
            Phrase(
                "A Secret holds passwords and keys, and is used like a ConfigMap. Its values are only encoded, so access to it must be restricted.",
                "Secret 保存密码和密钥，用法与 ConfigMap 相同。它的值只是经过编码，所以必须限制对它的访问。")),
        Term(
            "probe", "探针", lab: 40,
            Phrase(
                "A probe is a check that the kubelet repeats on a container. A failing readiness probe takes the pod out of its Services, and a failing liveness probe restarts the container.",
                "探针是 kubelet 对容器反复进行的检查。就绪探针失败会让 Pod 退出 Service，存活探针失败会重启容器。")),
        Term(
            "Ingress", "Ingress", lab: 32,
            Phrase(
                "An Ingress has rules that send HTTP requests to Services by host and path. An Ingress controller must run to carry them out.",
                "Ingress 的规则按主机名和路径把 HTTP 请求转给 Service。必须有 Ingress 控制器在运行，这些规则才会生效。")),
        Term(
            "NetworkPolicy", "网络策略", lab: 30,
            Phrase(
                "A NetworkPolicy selects pods and lists the incoming or outgoing connections that are allowed for them. Other connections in that direction are dropped, unless another policy allows them.",
                "网络策略选中一些 Pod，并列出允许它们建立的连接。在策略覆盖的方向上，没有任何策略列出的连接都会被丢弃。")),
        Term(
            "operator", "Operator", lab: 42,
            Phrase(
                "An operator is a controller for custom resources. It installs and maintains the application that those resources describe.",
                "Operator 是管理自定义类型的控制器。它根据你创建的对象来运维一个应用。")),
    ]
}
