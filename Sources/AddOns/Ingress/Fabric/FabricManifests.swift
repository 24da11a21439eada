import API

/// Builds the Deployment and the Service that NGINX Gateway Fabric 2.x creates for one Gateway. This type has no side
/// effects.
struct FabricManifests {
    private let gateway: Gateway
    private let ports: [Int]
    /// The `spec` of an NginxProxy.
    private let settings: Value
    private let controller: NamespacedName

    /// The tag of the proxy's image, unless an NginxProxy names one.
    static let version = "2.6.7"
    private static let managerLabel = "app.kubernetes.io/managed-by"
    /// The fields of an NginxProxy that are simulated.
    private static let simulated = [
        "deployment.replicas", "deployment.container.image.repository",
        "deployment.container.image.tag",
        "deployment.container.image.pullPolicy", "service.type", "service.externalTrafficPolicy",
        "service.nodePorts",
    ].map { "spec.kubernetes." + $0 }

    init(_ gateway: Gateway, ports: [Int], settings: Value, controller: NamespacedName) {
        self.gateway = gateway
        self.ports = ports
        self.settings = settings
        self.controller = controller
    }

    /// The name of the Deployment and the Service: the Gateway's name and its class name, joined by a dash.
    static func name(of gateway: Gateway) -> NamespacedName {
        NamespacedName(
            namespace: gateway.metadata.namespace,
            name: gateway.metadata.name + "-" + gateway.value["spec"].text("gatewayClassName"))
    }

    static func isMade(_ object: some APIObject, by controller: NamespacedName) -> Bool {
        object.metadata.labels[managerLabel] == controller.name + "-nginx"
    }

    /// The fields of the settings that have no effect.
    var unsimulated: [String] {
        func fields(_ value: Value, _ path: String) -> [String] {
            value.object.map { $0.flatMap { fields($0.value, path + "." + $0.name) } } ?? [path]
        }
        return fields(settings, "spec").filter { !Self.simulated.contains($0) }
    }

    var deployment: Value {
        let wishes = settings["kubernetes"]["deployment"]
        let image = wishes["container"]["image"]
        let repository = image["repository"].string ?? "ghcr.io/nginx/nginx-gateway-fabric/nginx"
        let container: Value = [
            "name": "nginx",
            "image": .string(repository + ":" + (image["tag"].string ?? Self.version)),
            "imagePullPolicy": image["pullPolicy"] ?? "IfNotPresent",
            "args": [
                .string("--controller=\(controller.name).\(controller.namespace).svc:443"),
                .string("--gateway=\(gateway.namespacedName)"),
            ],
            "ports": .array(
                ports.map { ["name": .string("port-\($0)"), "containerPort": Value(count: $0)] }),
            "readinessProbe": [
                "httpGet": ["path": "/readyz", "port": Value(count: FabricAgent.healthPort)]
            ],
        ]
        return object(
            "apps/v1", Deployment.kind,
            [
                "replicas": wishes["replicas"] ?? 1, "selector": ["matchLabels": selector],
                "template": ["metadata": marks, "spec": ["containers": [container]]],
            ])
    }

    var service: Value {
        let wishes = settings["kubernetes"]["service"]
        let type = wishes["type"] ?? "LoadBalancer"
        let entries = ports.map { port -> Value in
            var entry: Value = [
                "name": .string("port-\(port)"), "port": Value(count: port), "protocol": "TCP",
            ]
            let fixed = wishes.list("nodePorts").first { $0["listenerPort"].int == port }
            if type != "ClusterIP" { entry["nodePort"] = fixed["port"] }
            return entry
        }
        var spec: Value = ["type": type, "selector": selector, "ports": .array(entries)]
        if type != "ClusterIP" {
            spec["externalTrafficPolicy"] = wishes["externalTrafficPolicy"] ?? "Local"
        }
        return object("v1", Service.kind, spec)
    }

    private var selector: Value {
        Value(stringMap: [
            "app.kubernetes.io/name": Self.name(of: gateway).name,
            Self.managerLabel: controller.name + "-nginx",
            "gateway.networking.k8s.io/gateway-name": gateway.metadata.name,
        ])
    }

    /// The labels and annotations that every generated object gets.
    private var marks: Value {
        let wishes = gateway.value["spec"]["infrastructure"]
        var marks: Value = ["labels": (wishes["labels"] ?? [:]).overlaid(with: selector)]
        marks["annotations"] = wishes["annotations"]
        return marks
    }

    private func object(_ version: Value, _ kind: String, _ spec: Value) -> Value {
        let name = Self.name(of: gateway)
        let reference: Value = [
            "apiVersion": .string(Gateway.resource.group + "/v1"), "kind": .string(Gateway.kind),
            "name": .string(gateway.metadata.name), "uid": .string(gateway.metadata.uid),
            "controller": true,
        ]
        let metadata = marks.overlaid(with: [
            "name": .string(name.name), "namespace": .string(name.namespace),
            "ownerReferences": [reference],
        ])
        return ["apiVersion": version, "kind": .string(kind), "metadata": metadata, "spec": spec]
    }
}
