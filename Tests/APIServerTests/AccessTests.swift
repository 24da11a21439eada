import API
import Digests
import Encoding
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("Authentication and authorization", .contained)
struct AccessTests {
    private static let bindings = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings"

    @Test("an anonymous user cannot read; authorization comes before routing")
    func anonymous() throws {
        try TestServer().run { server in
            let (status, _, text) = await server.curl("GET", "/", as: [])
            #expect(status == 403)
            #expect(
                text == """
                    {
                      "kind": "Status",
                      "apiVersion": "v1",
                      "metadata": {},
                      "status": "Failure",
                      "message": "forbidden: User \\"system:anonymous\\" cannot get path \\"/\\"",
                      "reason": "Forbidden",
                      "details": {},
                      "code": 403
                    }
                    """)
            for path in ["/version", "/healthz", "/livez", "/readyz"] {
                #expect(await server.curl("GET", path, as: []).status == 200)
            }
        }
    }

    @Test("an invalid bearer token gets 401, and basic authentication is ignored")
    func badCredentials() throws {
        try TestServer().run { server in
            let bearer = await server.curl(
                "GET", "/api", headers: [("Authorization", "Bearer nonsense")], as: [])
            #expect(bearer.status == 401)
            let basic = await server.curl(
                "GET", "/api", headers: [("Authorization", "Basic dXNlcjpwYXNz")], as: [])
            #expect(basic.status == 403)
        }
    }

    @Test("a user without a role gets an error that names the user; with a role, access works")
    func roleBinding() throws {
        try TestServer().run { server in
            let alice = try server.certificate("alice")
            let pods = "/api/v1/namespaces/default/pods"
            let refusal = try await server.failure("GET", pods, as: alice)
            #expect(
                refusal?.message
                    == "pods is forbidden: User \"alice\" cannot list resource \"pods\" in API group \"\" in the namespace \"default\""
            )
            let binding: Value = [
                "metadata": ["name": "alice-views"],
                "roleRef": [
                    "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "view",
                ],
                "subjects": [
                    ["apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "alice"]
                ],
            ]
            try await server.create(Self.bindings, binding)
            try await server.simulation.sleep(for: .milliseconds(1))
            #expect(try await server.failure("GET", pods, as: alice) == nil)
            _ = try await server.value("DELETE", Self.bindings + "/alice-views")
            try await server.simulation.sleep(for: .milliseconds(1))
            #expect(try await server.failure("GET", pods, as: alice)?.code == 403)
        }
    }

    @Test("a Forbidden error names the missing role that a binding refers to")
    func missingRole() throws {
        try TestServer().run { server in
            let binding: Value = [
                "metadata": ["name": "dangling"],
                "roleRef": [
                    "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "nope",
                ],
                "subjects": [
                    ["apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "bob"]
                ],
            ]
            try await server.create(Self.bindings, binding)
            try await server.simulation.sleep(for: .milliseconds(1))
            let refusal = try await server.failure(
                "GET", "/api/v1/pods", as: try server.certificate("bob"))
            #expect(
                refusal?.message.hasSuffix(
                    ": RBAC: clusterrole.rbac.authorization.k8s.io \"nope\" not found") == true)
        }
    }

    @Test("a pod's token identifies the pod, and becomes invalid when the pod is deleted")
    func boundToken() throws {
        try TestServer().run { server in
            let pods = "/api/v1/namespaces/default/pods"
            let pod = try await server.create(
                pods,
                [
                    "metadata": ["name": "bound"],
                    "spec": ["containers": [["name": "c", "image": "nginx"]]],
                ])
            let answer = try await server.create(
                "/api/v1/namespaces/default/serviceaccounts/default/token",
                [
                    "spec": [
                        "expirationSeconds": 3607,
                        "boundObjectRef": [
                            "kind": "Pod", "apiVersion": "v1", "name": "bound",
                            "uid": pod["metadata"]["uid"] ?? "",
                        ],
                    ]
                ])
            let token = answer["status"]["token"].string ?? ""
            let header = [("Authorization", "Bearer \(token)")]
            let refused = await server.curl("GET", "/", headers: header, as: [])
            #expect(
                refused.text.contains(
                    "User \\\"system:serviceaccount:default:default\\\" cannot get path"))
            let review = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
            let who = await server.curl("POST", review, "{}", headers: header, as: [])
            let info = try JSONParser.parse(who.text)["status"]["userInfo"]
            #expect(
                info["groups"].array == [
                    "system:serviceaccounts", "system:serviceaccounts:default",
                    "system:authenticated",
                ])
            #expect(
                info["extra"]["authentication.kubernetes.io/pod-name"].array == ["bound"])
            _ = try await server.value("DELETE", pods + "/bound")
            try await server.simulation.sleep(for: .milliseconds(1))
            let after = await server.curl("GET", "/version", headers: header, as: [])
            #expect(after.status == 401)
        }
    }

    @Test("a SelfSubjectReview names the client's certificate")
    func certificateIdentity() throws {
        try TestServer().run { server in
            let who = try await server.value(
                "POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", [:])
            let credential = who["status"]["userInfo"]["extra"][
                "authentication.kubernetes.io/credential-id"]
            let digest = Digest.sha256.hex(server.admin.first ?? [])
            #expect(credential == [.string("X509SHA256=" + digest)])
        }
    }

    @Test("an expired token is rejected")
    func tokenExpires() throws {
        try TestServer().run { server in
            let path = "/api/v1/namespaces/default/serviceaccounts/default/token"
            let short = try await server.failure("POST", path, ["spec": ["expirationSeconds": 1]])
            #expect(
                short?.message
                    == "TokenRequest.authentication.k8s.io \"\" is invalid: spec.expirationSeconds: Invalid value: 1: may not specify a duration less than 10 minutes"
            )
            let answer = try await server.create(path, ["spec": ["expirationSeconds": 600]])
            let header = [("Authorization", "Bearer \(answer["status"]["token"].string ?? "")")]
            #expect(await server.curl("GET", "/api", headers: header, as: []).status == 200)
            try await server.simulation.sleep(for: .seconds(600))
            #expect(await server.curl("GET", "/api", headers: header, as: []).status == 401)
        }
    }

    @Test("a kubelet reads only what its pods need, and writes only its own node")
    func nodes() throws {
        try TestServer().run { server in
            let node = try server.certificate("system:node:node-1", groups: ["system:nodes"])
            let other = try await server.failure("GET", "/api/v1/nodes/node-2", as: node)
            #expect(
                other?.message
                    == "nodes \"node-2\" is forbidden: User \"system:node:node-1\" cannot get resource \"nodes\" in API group \"\" at the cluster scope: node 'node-1' cannot read 'node-2', only its own Node object"
            )
            let secret = try await server.failure(
                "GET", "/api/v1/namespaces/default/secrets/x", as: node)
            #expect(
                secret?.message.hasSuffix(
                    ": no relationship found between node 'node-1' and this object") == true)
            let all = try await server.failure(
                "GET", "/api/v1/namespaces/default/secrets", as: node)
            #expect(all?.message.hasSuffix(": No Object name found") == true)
        }
    }

    @Test("a kubelet sees the pods of its own node, by name or by a selector")
    func nodePods() throws {
        try TestServer().run { server in
            let pods = "/api/v1/namespaces/default/pods"
            for name in ["node-1", "node-2"] {
                try await server.create(
                    pods,
                    [
                        "metadata": ["name": .string("on-" + name)],
                        "spec": [
                            "nodeName": .string(name),
                            "containers": [["name": "c", "image": "i"]],
                        ],
                    ])
            }
            try await server.simulation.sleep(for: .milliseconds(1))
            let node = try server.certificate("system:node:node-1", groups: ["system:nodes"])
            for (target, isAllowed) in [
                (pods + "/on-node-1", true), (pods + "/on-node-2", false), (pods, false),
                (pods + "?fieldSelector=spec.nodeName%3Dnode-1", true),
                (pods + "?fieldSelector=spec.nodeName%3Dnode-2", false),
                (pods + "?fieldSelector=metadata.name%3Don-node-1", true),
                ("/api/v1/nodes?fieldSelector=metadata.name%3Dnode-1", true),
                ("/api/v1/nodes", false),
            ] {
                let failure = try await server.failure("GET", target, as: node)
                #expect((failure == nil) == isAllowed, "\(target)")
            }
        }
    }

    @Test("a kubelet can evict pods and request their tokens only on its own node")
    func nodeTokens() throws {
        try TestServer().run { server in
            let pods = "/api/v1/namespaces/default/pods"
            var pod: Value = [
                "metadata": ["name": "p"], "spec": ["containers": [["name": "c", "image": "i"]]],
            ]
            pod["spec"]["nodeName"] = "node-1"
            let made = try await server.create(pods, pod)
            try await server.simulation.sleep(for: .milliseconds(1))
            let token = "/api/v1/namespaces/default/serviceaccounts/default/token"
            let node = try server.certificate("system:node:node-1", groups: ["system:nodes"])
            let free = try await server.failure("POST", token, ["spec": [:]], as: node)
            #expect(free?.message.hasSuffix(": node requested token not bound to a pod") == true)
            let reference: Value = [
                "kind": "Pod", "apiVersion": "v1", "name": "p",
                "uid": made["metadata"]["uid"] ?? .null,
            ]
            let bound = try await server.value(
                "POST", token, ["spec": ["boundObjectRef": reference]], as: node)
            #expect(bound["status"]["token"] != nil)
            let other = try server.certificate("system:node:node-2", groups: ["system:nodes"])
            let eviction = try await server.failure(
                "POST", pods + "/p/eviction", ["metadata": ["name": "p"]], as: other)
            #expect(
                eviction?.message == "pods \"p\" is forbidden: node \"node-2\" can only evict "
                    + "pods with spec.nodeName set to itself")
        }
    }

    @Test("an access review reports a permission without performing the action")
    func reviews() throws {
        try TestServer().run { server in
            let path = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
            let spec: Value = [
                "user": "alice", "resourceAttributes": ["verb": "get", "resource": "pods"],
            ]
            let answer = try await server.create(path, ["spec": spec])
            #expect(answer["status"]["allowed"].bool == false)
            // The review is not stored, but it still has `managedFields`.
            let entry = answer["metadata"]["managedFields"].array?.first
            #expect(entry["fieldsV1"]["f:spec"]["f:user"] != nil)
            let own = try await server.create(
                "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                ["spec": ["resourceAttributes": ["verb": "get", "resource": "pods"]]])
            #expect(own["status"]["allowed"].bool == true)
        }
    }
}

@Suite("Impersonation, privilege escalation and tokens", .contained)
struct RightsTests {
    private static let group = "/apis/rbac.authorization.k8s.io/v1"

    /// Creates a cluster role with `rules`, and binds the role to `user`.
    private static func grant(
        _ rules: Value, to user: String, on server: TestServer
    ) async throws {
        try await server.create(
            group + "/clusterroles",
            ["metadata": ["name": .string("of-\(user)")], "rules": rules])
        try await server.create(
            group + "/clusterrolebindings",
            [
                "metadata": ["name": .string("of-\(user)")],
                "roleRef": [
                    "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole",
                    "name": .string("of-\(user)"),
                ],
                "subjects": [
                    [
                        "apiGroup": "rbac.authorization.k8s.io", "kind": "User",
                        "name": .string(user),
                    ]
                ],
            ])
        try await server.simulation.sleep(for: .milliseconds(1))
    }

    private static func whoAmI(
        _ server: TestServer, _ headers: [(String, String)], as chain: [[UInt8]]? = nil
    ) async throws -> (status: Int, answer: Value) {
        let answer = await server.curl(
            "POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", "{}", headers: headers,
            as: chain)
        return (answer.status, try JSONParser.parse(answer.text))
    }

    @Test("an authorized user can impersonate a user, groups, a uid and extra fields")
    func impersonation() throws {
        try TestServer().run { server in
            let wish = [
                ("Impersonate-User", "bob"), ("Impersonate-Group", "dev"),
                ("Impersonate-Uid", "7"), ("Impersonate-Extra-Scopes", "read"),
            ]
            let info = try await Self.whoAmI(server, wish).answer["status"]["userInfo"]
            #expect(info["groups"] == ["dev", "system:authenticated"])
            #expect(info["uid"].string == "7")
            #expect(info["extra"] == ["scopes": ["read"]])
            let alice = try server.certificate("alice")
            let refused = await server.curl(
                "GET", "/api/v1/pods", headers: [("Impersonate-User", "bob")], as: alice)
            #expect(
                refused.text.contains(
                    "User \\\"alice\\\" cannot impersonate-on:user-info:list resource \\\"pods\\\" in API group \\\"\\\" at the cluster scope"
                ))
            let lonely = await server.curl(
                "GET", "/api/v1/pods", headers: [("Impersonate-Group", "dev")])
            #expect(lonely.status == 500)
            #expect(
                lonely.text == "Internal Server Error: \"/api/v1/pods\": requested "
                    + "[{Group  dev    }] without impersonating a user\n")
        }
    }

    @Test("constrained impersonation permissions allow exactly the actions that they name")
    func constrained() throws {
        try TestServer().run { server in
            try await Self.grant(
                [
                    [
                        "verbs": ["impersonate:user-info"],
                        "apiGroups": ["authentication.k8s.io"], "resources": ["users"],
                        "resourceNames": ["bob"],
                    ],
                    [
                        "verbs": ["impersonate-on:user-info:create"],
                        "apiGroups": ["authentication.k8s.io"],
                        "resources": ["selfsubjectreviews"],
                    ],
                ], to: "alice", on: server)
            let alice = try server.certificate("alice")
            let bob = try await Self.whoAmI(
                server, [("Impersonate-User", "bob")], as: alice)
            #expect(bob.answer["status"]["userInfo"]["username"].string == "bob")
            let eve = try await Self.whoAmI(
                server, [("Impersonate-User", "eve")], as: alice)
            #expect(
                eve.answer["message"].string
                    == "users.authentication.k8s.io \"eve\" is forbidden: User \"alice\" cannot impersonate:user-info resource \"users\" in API group \"authentication.k8s.io\" at the cluster scope"
            )
        }
    }

    @Test("without escalate or bind, users cannot grant rights that they do not have")
    func escalation() throws {
        try TestServer().run { server in
            try await Self.grant(
                [
                    [
                        "verbs": ["create", "update"], "apiGroups": ["rbac.authorization.k8s.io"],
                        "resources": ["roles", "rolebindings"],
                    ],
                    ["verbs": ["get"], "apiGroups": [""], "resources": ["pods"]],
                ], to: "alice", on: server)
            let alice = try server.certificate("alice")
            let roles = Self.group + "/namespaces/default/roles"
            func role(_ name: String, _ resource: String) -> Value {
                [
                    "metadata": ["name": .string(name)],
                    "rules": [
                        ["verbs": ["get"], "apiGroups": [""], "resources": [.string(resource)]]
                    ],
                ]
            }
            let refused = try await server.failure(
                "POST", roles, role("esc", "secrets"), as: alice)
            #expect(
                refused?.message
                    == "roles.rbac.authorization.k8s.io \"esc\" is forbidden: user \"alice\" (groups=[\"system:authenticated\"]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:[\"\"], Resources:[\"secrets\"], Verbs:[\"get\"]}"
            )
            #expect(try await server.failure("POST", roles, role("own", "pods"), as: alice) == nil)
            let binding: Value = [
                "metadata": ["name": "esc"],
                "roleRef": [
                    "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole",
                    "name": "cluster-admin",
                ],
                "subjects": [
                    ["apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "alice"]
                ],
            ]
            let bound = try await server.failure(
                "POST", Self.group + "/namespaces/default/rolebindings", binding, as: alice)
            #expect(
                bound?.message.hasSuffix(
                    "not currently held:\n{APIGroups:[\"*\"], Resources:[\"*\"], Verbs:[\"*\"]}\n{NonResourceURLs:[\"*\"], Verbs:[\"*\"]}"
                ) == true)
        }
    }

    @Test("a bootstrap token authenticates a user until it expires")
    func bootstrapToken() throws {
        try TestServer().run { server in
            var secret: Value = [
                "metadata": ["name": "bootstrap-token-07401b"],
                "type": "bootstrap.kubernetes.io/token",
                "stringData": [
                    "token-id": "07401b", "token-secret": "f395accd246ae52d",
                    "usage-bootstrap-authentication": "true",
                    "auth-extra-groups": "system:bootstrappers:kubeadm:default-node-token",
                ],
            ]
            let secrets = "/api/v1/namespaces/kube-system/secrets"
            try await server.create(secrets, secret)
            try await server.simulation.sleep(for: .milliseconds(1))
            let header = [("Authorization", "Bearer 07401b.f395accd246ae52d")]
            let info = try await Self.whoAmI(server, header, as: []).answer["status"]["userInfo"]
            #expect(info["username"].string == "system:bootstrap:07401b")
            #expect(
                info["groups"] == [
                    "system:bootstrappers", "system:bootstrappers:kubeadm:default-node-token",
                    "system:authenticated",
                ])
            let wrong = [("Authorization", "Bearer 07401b.0000000000000000")]
            #expect(try await Self.whoAmI(server, wrong, as: []).status == 401)
            secret["stringData"]["expiration"] = "2000-01-01T00:00:00Z"
            _ = try await server.value("PUT", secrets + "/bootstrap-token-07401b", secret)
            try await server.simulation.sleep(for: .milliseconds(1))
            #expect(try await Self.whoAmI(server, header, as: []).status == 401)
        }
    }

    @Test("a token that is bound to a secret becomes invalid when the secret is deleted")
    func secretBoundToken() throws {
        try TestServer().run { server in
            let secrets = "/api/v1/namespaces/default/secrets"
            try await server.create(secrets, ["metadata": ["name": "life"]])
            let answer = try await server.create(
                "/api/v1/namespaces/default/serviceaccounts/default/token",
                [
                    "spec": [
                        "boundObjectRef": ["kind": "Secret", "apiVersion": "v1", "name": "life"]
                    ]
                ])
            let header = [("Authorization", "Bearer \(answer["status"]["token"].string ?? "")")]
            #expect(await server.curl("GET", "/api", headers: header, as: []).status == 200)
            _ = try await server.value("DELETE", secrets + "/life")
            try await server.simulation.sleep(for: .milliseconds(1))
            #expect(await server.curl("GET", "/api", headers: header, as: []).status == 401)
        }
    }

    @Test("a token file maps tokens to users, and a quoted field lists several groups")
    func tokenFile() throws {
        let tokens = try TokenFileAuthenticator(
            "secret,ann,7,\"system:masters,testers\"\nother, bob, 8\n")
        #expect(
            tokens.user(of: "secret")
                == UserInfo(
                    username: "ann", uid: "7",
                    groups: ["system:masters", "testers", "system:authenticated"]))
        #expect(tokens.user(of: "other")?.username == "bob")
        #expect(tokens.user(of: "") == nil)
        #expect(throws: TokenFileError.self) { try TokenFileAuthenticator("secret,ann") }
    }

    @Test("a trace shows the user, the authorization, the changes and the storage key")
    func trace() throws {
        try TestServer().run { server in
            _ = await server.server.simulation.command("curl") {
                await server.curl(
                    "POST", "/api/v1/namespaces/default/pods",
                    #"{"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"nginx"}]}}"#
                )
            }
            let trace = try #require(server.server.traces.last)
            let stages = trace.steps.map(\.stage)
            #expect(stages.first == "authentication")
            #expect(stages.contains("authorization"))
            #expect(stages.suffix(3) == ["validation", "storage", "watch"])
            let account = try #require(trace.steps.first { $0.text == "ServiceAccount: changed" })
            #expect(account.details.contains(#"+ spec.serviceAccountName: "default""#))
            #expect(
                trace.steps.contains {
                    $0.text.hasPrefix("etcd put /registry/pods/default/p at revision ")
                })
            #expect(trace.lines.first == "POST /api/v1/namespaces/default/pods  ->  201")
        }
    }
}
