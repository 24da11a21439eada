import API
import Encoding
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("Admission plugins", .contained)
struct AdmissionTests {
    private static let pods = "/api/v1/namespaces/default/pods"

    @Test("the flags accept upstream's plugin names, and the error names an unknown plugin")
    func flags() {
        #expect(AdmissionRegistry.problem(enable: ["AlwaysPullImages"], disable: []) == nil)
        #expect(
            AdmissionRegistry.problem(enable: ["EventRateLimit"], disable: [])
                == "enable-admission-plugins plugin \"EventRateLimit\" is not supported by Kubarium"
        )
        #expect(
            AdmissionRegistry.problem(enable: ["Nonsense"], disable: [])
                == "enable-admission-plugins plugin \"Nonsense\" is unknown")
        #expect(
            AdmissionRegistry.problem(enable: [], disable: ["Nonsense"])
                == "disable-admission-plugins plugin \"Nonsense\" is unknown")
        #expect(
            AdmissionRegistry.problem(enable: ["PodSecurity"], disable: ["PodSecurity"])
                == "[PodSecurity] in enable-admission-plugins and disable-admission-plugins overlapped"
        )
    }

    @Test("only one priority class can be the default")
    func defaultPriority() throws {
        try TestServer().run { server in
            let path = "/apis/scheduling.k8s.io/v1/priorityclasses"
            func item(_ name: String) -> Value {
                ["metadata": ["name": .string(name)], "value": 5, "globalDefault": true]
            }
            try await server.create(path, item("one"))
            try await server.simulation.sleep(for: .milliseconds(10))
            #expect(try await server.failure("PUT", path + "/one", item("one")) == nil)
            #expect(
                try await server.failure("POST", path, item("two"))?.message
                    == "priorityclasses.scheduling.k8s.io \"two\" is forbidden: PriorityClass one is "
                    + "already marked as default. Only one default can exist")
        }
    }

    @Test("optional admission plugins take effect when they are enabled")
    func optional() throws {
        let server = try TestServer(plugins: [
            "AlwaysPullImages", "ExtendedResourceToleration", "NamespaceAutoProvision",
            "DenyServiceExternalIPs",
        ])
        try server.run { server in
            let pod = try await server.create(
                Self.pods,
                [
                    "metadata": ["name": "p"],
                    "spec": [
                        "containers": [
                            [
                                "name": "c", "image": "nginx:1.2",
                                "resources": ["limits": ["example.com/gpu": "1"]],
                            ]
                        ]
                    ],
                ])
            let container = pod["spec"]["containers"].array?.first
            #expect(container["imagePullPolicy"].string == "Always")
            let keys = pod["spec"]["tolerations"].array?.map { $0["key"].string ?? "" } ?? []
            #expect(keys.contains("example.com/gpu"))
            try await server.create(
                "/api/v1/namespaces/fresh/configmaps", ["metadata": ["name": "c"]])
            let refused = try await server.failure(
                "POST", "/api/v1/namespaces/default/services",
                [
                    "metadata": ["name": "s"],
                    "spec": ["ports": [["port": 80]], "externalIPs": ["192.0.2.1"]],
                ])
            #expect(
                refused?.message
                    == "services \"s\" is forbidden: Use of external IPs is denied by admission control."
            )
        }
    }

    @Test("default classes are filled in; a runtime class must exist and adds its overhead")
    func classes() throws {
        try TestServer().run { server in
            try await server.create(
                "/apis/storage.k8s.io/v1/storageclasses",
                [
                    "metadata": [
                        "name": "standard",
                        "annotations": ["storageclass.kubernetes.io/is-default-class": "true"],
                    ], "provisioner": "example.com/disk",
                ])
            try await server.create(
                "/apis/node.k8s.io/v1/runtimeclasses",
                [
                    "metadata": ["name": "sandboxed"], "handler": "runsc",
                    "overhead": ["podFixed": ["cpu": "250m"]],
                    "scheduling": ["nodeSelector": ["sandbox": "yes"]],
                ])
            try await server.simulation.sleep(for: .milliseconds(1))
            let claim = try await server.create(
                "/api/v1/namespaces/default/persistentvolumeclaims",
                [
                    "metadata": ["name": "c"],
                    "spec": [
                        "accessModes": ["ReadWriteOnce"],
                        "resources": ["requests": ["storage": "1Gi"]],
                    ],
                ])
            #expect(claim["spec"]["storageClassName"].string == "standard")
            var pod: Value = [
                "metadata": ["name": "p"],
                "spec": [
                    "runtimeClassName": "sandboxed",
                    "containers": [["name": "c", "image": "nginx"]],
                ],
            ]
            let created = try await server.create(Self.pods, pod)
            #expect(created["spec"]["overhead"] == ["cpu": "250m"])
            #expect(created["spec"]["nodeSelector"] == ["sandbox": "yes"])
            pod["metadata"]["name"] = "q"
            pod["spec"]["runtimeClassName"] = "nope"
            #expect(
                try await server.failure("POST", Self.pods, pod)?.message
                    == "pods \"q\" is forbidden: pod rejected: RuntimeClass \"nope\" not found")
        }
    }
}

@Suite("Admission webhooks", .contained)
struct WebhookTests {
    /// A webhook transport that returns the test's scripted responses, without a network.
    private struct Scripted: WebhookTransport {
        let answer: @Sendable (Value, WebhookTarget) throws(WebhookFailure) -> Value

        func post(
            _ body: [UInt8], to target: WebhookTarget
        ) async throws(WebhookFailure) -> [UInt8] {
            guard let review = try? JSONParser.parse(body) else { throw WebhookFailure("no JSON") }
            var response = try answer(review["request"] ?? .null, target)
            response["uid"] = review["request"]["uid"]
            return JSONWriter.compact([
                "kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1",
                "response": response,
            ])
        }
    }

    private static func configure(
        _ kind: String, _ hook: Value, on server: TestServer
    ) async throws {
        var webhook: Value = [
            "name": "hook.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"],
            "clientConfig": ["service": ["namespace": "default", "name": "hook", "path": "/v"]],
            "rules": [
                [
                    "operations": ["CREATE", "DELETE"], "apiGroups": [""], "apiVersions": ["v1"],
                    "resources": ["configmaps"],
                ]
            ],
        ]
        for entry in hook.object ?? Object() { webhook[entry.name] = entry.value }
        try await server.create(
            "/apis/admissionregistration.k8s.io/v1/\(kind)webhookconfigurations",
            ["metadata": ["name": "hooks"], "webhooks": [webhook]])
        try await server.simulation.sleep(for: .milliseconds(1))
    }

    @Test("a mutating webhook changes the stored object, and a validating webhook can reject it")
    func decisions() throws {
        let transport = Scripted { request, target in
            #expect(target.url == "https://hook.default.svc:443/v?timeout=10s")
            if request["operation"].string == "DELETE" {
                return ["allowed": false, "status": ["message": "keep it", "code": 403]]
            }
            let patch = #"[{"op":"add","path":"/data","value":{"a":"b"}}]"#
            return [
                "allowed": true, "patchType": "JSONPatch", "warnings": ["changed"],
                "patch": .string(Self.base64(patch)),
            ]
        }
        try TestServer(webhooks: transport).run { server in
            try await Self.configure("mutating", [:], on: server)
            let made = try await server.create(configMaps, configMap("x"))
            #expect(made["data"] == ["a": "b"])
            let refused = try await server.failure("DELETE", configMaps + "/x")
            #expect(
                refused?.message
                    == "admission webhook \"hook.example.com\" denied the request: keep it")
            #expect(refused?.code == 403)
        }
    }

    @Test("a rejected request still gets the warnings collected before the rejection")
    func warnings() throws {
        let transport = Scripted { request, _ in
            ["allowed": .bool(request["operation"] == "CREATE"), "warnings": ["take care"]]
        }
        try TestServer(webhooks: transport).run { server in
            try await server.create(configMaps, configMap("x"))
            try await Self.configure("mutating", [:], on: server)
            for (method, path, body, status) in [
                // The webhook rejects the first request, validation rejects the second, and the third is a duplicate.
                ("DELETE", configMaps + "/x", nil, 400), ("POST", configMaps, configMap("X"), 422),
                ("POST", configMaps, configMap("x"), 409),
            ] {
                let answer = await server.send(method, path, body)
                #expect(answer.status == status)
                #expect(answer.headers["Warning"] == "299 - \"take care\"")
            }
        }
    }

    @Test("a webhook is called only if its match conditions are true")
    func conditions() throws {
        let transport = Scripted { _, _ throws(WebhookFailure) in
            ["allowed": false, "status": ["message": "no", "code": 403]]
        }
        try TestServer(webhooks: transport).run { server in
            let hook: Value = [
                "matchConditions": [
                    ["name": "not-skipped", "expression": "object.metadata.name != 'skip-me'"],
                    [
                        "name": "of-people",
                        "expression": "!request.userInfo.username.contains(':')",
                    ],
                ]
            ]
            try await Self.configure("validating", hook, on: server)
            try await server.create(configMaps, configMap("skip-me"))
            #expect(try await server.failure("POST", configMaps, configMap("x"))?.code == 403)
            // A deletion has no new object for the condition to read.
            let lost = try await server.failure("DELETE", configMaps + "/skip-me")
            #expect(
                lost?.message == "configmaps \"skip-me\" is forbidden: expression "
                    + "'object.metadata.name != 'skip-me'' resulted in error: no such key: metadata"
            )
            let bad: Value = ["matchConditions": [["name": "bad", "expression": "object."]]]
            await #expect(throws: Status.self) {
                try await Self.configure("mutating", bad, on: server)
            }
        }
    }

    /// Simulates slow webhooks. For example, `https://hook/2/refuse` rejects the request after two seconds.
    private final class Slow: WebhookTransport {
        /// The test must set this property before the first call.
        nonisolated(unsafe) var simulation: Simulation?

        func post(
            _ body: [UInt8], to target: WebhookTarget
        ) async throws(WebhookFailure) -> [UInt8] {
            let steps = target.url.split { "/?".contains($0) }
            do { try await simulation?.sleep(for: .seconds(Int(steps[2]) ?? 0)) } catch {
                throw WebhookFailure("context canceled")
            }
            let uid = (try? JSONParser.parse(body))?["request"]["uid"] ?? ""
            let allows: Value = .bool(steps[3] == "allow")
            return JSONWriter.compact([
                "kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1",
                "response": ["uid": uid, "allowed": allows, "status": ["message": "no"]],
            ])
        }
    }

    @Test("validating webhooks run in parallel; the first listed one that rejects is reported")
    func atOnce() throws {
        let transport = Slow()
        try TestServer(webhooks: transport).run { server in
            transport.simulation = server.simulation
            let hooks = ["3/allow", "3/refuse", "1/refuse"].enumerated().map { index, path in
                [
                    "name": .string("h\(index).example.com"), "sideEffects": "None",
                    "admissionReviewVersions": ["v1"],
                    "clientConfig": ["url": .string("https://hook/\(path)")],
                    "rules": [
                        [
                            "operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"],
                            "resources": ["configmaps"],
                        ]
                    ],
                ] as Value
            }
            try await server.create(
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                ["metadata": ["name": "hooks"], "webhooks": .array(hooks)])
            try await server.simulation.sleep(for: .milliseconds(1))
            let start = server.simulation.now
            #expect(
                try await server.failure("POST", configMaps, configMap("x"))?.message
                    == "admission webhook \"h1.example.com\" denied the request: no")
            #expect(start.duration(to: server.simulation.now) < .seconds(4))
        }
    }

    @Test("an AdmissionReview includes the options of the client's request")
    func options() throws {
        let transport = Scripted { request, _ throws(WebhookFailure) in
            [
                "allowed": false,
                "status": ["message": .string(GoText.json(request["options"] ?? .null))],
            ]
        }
        try TestServer(webhooks: transport).run { server in
            try await server.create(configMaps, configMap("x"))
            try await Self.configure("validating", [:], on: server)
            let created = try await server.failure(
                "POST", configMaps + "?fieldManager=me&fieldValidation=Strict", configMap("y"))
            #expect(
                created?.message.hasSuffix(
                    #"{"kind":"CreateOptions","apiVersion":"meta.k8s.io/v1","fieldManager":"me","fieldValidation":"Strict"}"#
                ) == true)
            let deleted = try await server.failure(
                "DELETE", configMaps + "/x",
                ["kind": "DeleteOptions", "apiVersion": "v1", "propagationPolicy": "Orphan"])
            #expect(
                deleted?.message.hasSuffix(
                    #"{"kind":"DeleteOptions","apiVersion":"meta.k8s.io/v1","propagationPolicy":"Orphan"}"#
                ) == true)
        }
    }

    @Test("a validating webhook may not change the object")
    func noPatch() throws {
        let transport = Scripted { _, _ throws(WebhookFailure) in
            ["allowed": true, "patchType": "JSONPatch", "patch": "W10="]
        }
        try TestServer(webhooks: transport).run { server in
            try await Self.configure("validating", [:], on: server)
            #expect(
                try await server.failure("POST", configMaps, configMap("x"))?.message
                    == "Internal error occurred: failed calling webhook \"hook.example.com\": "
                    + "received invalid webhook response: validating webhook may not return "
                    + "response.patch")
        }
    }

    private static func base64(_ text: String) -> String {
        Base64.encode(Array(text.utf8))
    }

    @Test("a webhook is called for evictions, tokens and streams if its rules name them")
    func subresources() throws {
        let transport = Scripted { request, _ in
            let kind = request["kind"]["kind"].string ?? ""
            let operation = request["operation"].string ?? ""
            let part = request["subResource"].string ?? ""
            return [
                "allowed": false,
                "status": ["message": .string("\(operation) \(part) \(kind)"), "code": 403],
            ]
        }
        try TestServer(webhooks: transport).run { server in
            try await server.create(
                "/api/v1/namespaces/default/pods",
                [
                    "metadata": ["name": "p"],
                    "spec": ["containers": [["name": "c", "image": "i"]]],
                ])
            try await Self.configure(
                "validating",
                [
                    "rules": [
                        [
                            "operations": ["*"], "apiGroups": [""], "apiVersions": ["v1"],
                            "resources": ["pods/*", "serviceaccounts/token"],
                        ]
                    ]
                ], on: server)
            let denied = "admission webhook \"hook.example.com\" denied the request: "
            let pod = "/api/v1/namespaces/default/pods/p"
            for (method, path, text) in [
                ("POST", pod + "/eviction", "CREATE eviction Eviction"),
                ("POST", pod + "/binding", "CREATE binding Binding"),
                ("GET", pod + "/attach?stdin=true", "CONNECT attach PodAttachOptions"),
                ("GET", pod + "/proxy/", "CONNECT proxy PodProxyOptions"),
                (
                    "POST", "/api/v1/namespaces/default/serviceaccounts/default/token",
                    "CREATE token TokenRequest"
                ),
            ] {
                var body: Value = ["metadata": ["name": "p"], "target": ["name": "n"]]
                if path.hasSuffix("/token") { body = ["spec": [:]] }
                let failure = try await server.failure(method, path, method == "GET" ? nil : body)
                #expect(failure?.message == denied + text)
            }
        }
    }

    @Test("when a workload is scaled, a webhook receives the Scale and can change it")
    func scales() throws {
        let transport = Scripted { request, _ in
            #expect(request["kind"]["kind"].string == "Scale")
            #expect(request["requestKind"]["group"].string == "autoscaling")
            #expect(request["oldObject"]["spec"]["replicas"].int == 1)
            #expect(request["object"]["spec"]["replicas"].int == 2)
            let patch = #"[{"op":"replace","path":"/spec/replicas","value":3}]"#
            return [
                "allowed": true, "patchType": "JSONPatch", "patch": .string(Self.base64(patch)),
            ]
        }
        try TestServer(webhooks: transport).run { server in
            let sets = "/apis/apps/v1/namespaces/default/replicasets"
            let template: Value = [
                "metadata": ["labels": ["a": "b"]],
                "spec": ["containers": [["name": "c", "image": "i"]]],
            ]
            try await server.create(
                sets,
                [
                    "metadata": ["name": "s"],
                    "spec": ["selector": ["matchLabels": ["a": "b"]], "template": template],
                ])
            try await Self.configure(
                "mutating",
                [
                    "rules": [
                        [
                            "operations": ["UPDATE"], "apiGroups": ["apps"], "apiVersions": ["v1"],
                            "resources": ["*/scale"],
                        ]
                    ]
                ], on: server)
            let scale = try await server.value(
                "PATCH", sets + "/s/scale", ["spec": ["replicas": 2]],
                contentType: MediaType.mergePatch)
            #expect(scale["spec"]["replicas"].int == 3)
            let set = try await server.get(sets + "/s")
            #expect(set["spec"]["replicas"].int == 3)
            #expect(set["spec"]["template"]["metadata"]["labels"] == ["a": "b"])
        }
    }

    @Test("admission runs once for an eviction, and once for finalizing a namespace")
    func onceEach() throws {
        let seen = Confined(Simulation(seed: 1), [String]())
        let transport = Scripted { request, _ in
            let part = request["subResource"].string ?? ""
            seen.value.append("\(request["operation"].string ?? "") \(part)")
            return ["allowed": true]
        }
        try TestServer(webhooks: transport).run { server in
            try await server.create(
                "/api/v1/namespaces/default/pods",
                [
                    "metadata": ["name": "p"],
                    "spec": ["containers": [["name": "c", "image": "i"]]],
                ])
            let rule: Value = [
                "operations": ["*"], "apiGroups": [""], "apiVersions": ["v1"],
                "resources": ["pods", "pods/eviction", "namespaces/finalize"],
            ]
            try await Self.configure("validating", ["rules": [rule]], on: server)
            _ = try await server.value(
                "POST", "/api/v1/namespaces/default/pods/p/eviction", ["metadata": ["name": "p"]])
            let namespace = try await server.get("/api/v1/namespaces/default")
            _ = try await server.value("PUT", "/api/v1/namespaces/default/finalize", namespace)
        }
        #expect(seen.value == ["CREATE eviction", "UPDATE finalize"])
    }

    @Test("an unreachable webhook rejects the request or is ignored, depending on its policy")
    func failures() throws {
        let transport = Scripted { _, _ throws(WebhookFailure) in
            throw WebhookFailure("dial tcp 10.96.0.9:443: connect: connection refused")
        }
        try TestServer(webhooks: transport).run { server in
            try await Self.configure(
                "validating",
                ["objectSelector": ["matchLabels": ["strict": "yes"]]], on: server)
            #expect(try await server.failure("POST", configMaps, configMap("a")) == nil)
            let strict = configMap("b", labels: ["strict": "yes"])
            let refused = try await server.failure("POST", configMaps, strict)
            #expect(refused?.code == 500)
            #expect(
                refused?.message
                    == "Internal error occurred: failed calling webhook \"hook.example.com\": failed to call webhook: Post \"https://hook.default.svc:443/v?timeout=10s\": dial tcp 10.96.0.9:443: connect: connection refused"
            )
            let path =
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/hooks"
            _ = try await server.value(
                "PATCH", path,
                [["op": "add", "path": "/webhooks/0/failurePolicy", "value": "Ignore"]],
                contentType: MediaType.jsonPatch)
            try await server.simulation.sleep(for: .milliseconds(1))
            #expect(try await server.failure("POST", configMaps, strict) == nil)
        }
    }

    @Test("the error for an invalid webhook configuration names each invalid field")
    func validation() throws {
        try TestServer().run { server in
            let refused = try await server.failure(
                "POST", "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                [
                    "metadata": ["name": "w"],
                    "webhooks": [
                        [
                            "name": "short", "admissionReviewVersions": ["v1"],
                            "sideEffects": "Some", "clientConfig": ["url": "http://x"],
                        ]
                    ],
                ])
            #expect(
                refused?.details?.causes.map(\.field) == [
                    "webhooks[0].name", "webhooks[0].sideEffects", "webhooks[0].clientConfig.url",
                ])
        }
    }
}
