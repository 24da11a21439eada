import API
import Encoding
import Simulation
import TestSupport
import Testing

@testable import APIServer

/// Tests admission policies through the requests that they reject.
@Suite("Admission policies", .contained)
struct PolicyTests {
    private static let group = "/apis/admissionregistration.k8s.io/v1"
    private static let policies = group + "/validatingadmissionpolicies"
    private static let bindings = group + "/validatingadmissionpolicybindings"
    private static let configMaps = "/api/v1/namespaces/default/configmaps"

    private static func policy(_ name: String, _ members: Value) -> Value {
        var spec: Value = [
            "matchConstraints": [
                "resourceRules": [
                    [
                        "apiGroups": [""], "apiVersions": ["v1"],
                        "operations": ["CREATE", "UPDATE"],
                        "resources": ["configmaps"],
                    ]
                ]
            ]
        ]
        for (name, value) in members.object ?? Object() { spec[name] = value }
        return ["metadata": ["name": .string(name)], "spec": spec]
    }

    private static func binding(_ policy: String, _ members: Value = [:]) -> Value {
        var spec: Value = ["policyName": .string(policy), "validationActions": ["Deny"]]
        for (name, value) in members.object ?? Object() { spec[name] = value }
        return ["metadata": ["name": .string(policy + "-binding")], "spec": spec]
    }

    /// Creates the object and waits until admission has seen it.
    @discardableResult
    private static func add(
        _ path: String, _ body: Value, to server: TestServer
    ) async throws -> Value {
        let made = try await server.create(path, body)
        try await server.simulation.sleep(for: .milliseconds(1))
        return made
    }

    @Test("a violation is rejected with the policy's message, variables and reason")
    func denial() throws {
        try TestServer().run { server in
            let made = try await Self.add(
                Self.policies,
                Self.policy(
                    "names",
                    [
                        "variables": [
                            [
                                "name": "size",
                                "expression": "has(object.data) ? size(object.data) : 0",
                            ],
                            ["name": "isLarge", "expression": "variables.size > 2"],
                        ],
                        "validations": [
                            ["expression": "!variables.isLarge"],
                            [
                                "expression": "!object.metadata.name.startsWith('x')",
                                "messageExpression":
                                    "object.metadata.name + ' of ' + request.userInfo.username",
                                "reason": "Forbidden",
                            ],
                        ],
                    ]), to: server)
            #expect(made["spec"]["failurePolicy"] == "Fail")
            #expect(made["spec"]["matchConstraints"]["matchPolicy"] == "Equivalent")
            // Without a binding nothing happens.
            try await server.create(Self.configMaps, configMap("x"))
            try await Self.add(Self.bindings, Self.binding("names"), to: server)
            let name = try #require(
                try await server.failure("POST", Self.configMaps, configMap("x2")))
            #expect(
                name.message == "configmaps \"x2\" is forbidden: ValidatingAdmissionPolicy 'names' "
                    + "with binding 'names-binding' denied request: x2 of admin")
            #expect(name.code == 403 && name.reason == .forbidden)
            let size = try #require(
                try await server.failure(
                    "POST", Self.configMaps, configMap("y", ["a": "", "b": "", "c": ""])))
            #expect(size.message.hasSuffix("denied request: failed expression: !variables.isLarge"))
            #expect(size.code == 422 && size.reason == .invalid)
            #expect(
                try await server.failure("POST", Self.configMaps, configMap("y", ["a": ""])) == nil)
        }
    }

    @Test("an audit annotation that fails follows failurePolicy", arguments: ["Fail", "Ignore"])
    func failingAnnotation(failurePolicy: String) throws {
        try TestServer().run { server in
            let members: Value = [
                "failurePolicy": .string(failurePolicy),
                "auditAnnotations": [["key": "a", "valueExpression": "string(object.data.owner)"]],
            ]
            try await Self.add(Self.policies, Self.policy("notes", members), to: server)
            try await Self.add(
                Self.bindings, Self.binding("notes", ["validationActions": ["Audit"]]), to: server)
            let failure = try await server.failure(
                "POST", Self.configMaps, configMap("x", ["a": ""]))
            if failurePolicy == "Fail" {
                #expect(failure?.message.hasSuffix("in error: no such key: owner") == true)
            } else {
                #expect(failure == nil)
            }
        }
    }

    @Test("a policy supports warnings, match conditions, parameters and ignored failures")
    func ways() throws {
        try TestServer().run { server in
            try await Self.add(
                Self.policies,
                Self.policy(
                    "limit",
                    [
                        "paramKind": ["apiVersion": "v1", "kind": "ConfigMap"],
                        "matchConditions": [
                            ["name": "not-free", "expression": "object.metadata.name != 'free'"]
                        ],
                        "validations": [
                            [
                                "expression": "size(object.data) <= int(params.data.most)",
                                "message": "too many",
                            ]
                        ],
                    ]), to: server)
            try await Self.add(
                Self.bindings,
                Self.binding(
                    "limit",
                    [
                        "paramRef": [
                            "name": "limits", "namespace": "kube-system",
                            "parameterNotFoundAction": "Deny",
                        ],
                        "matchResources": [
                            "namespaceSelector": [
                                "matchLabels": ["kubernetes.io/metadata.name": "default"]
                            ]
                        ],
                    ]), to: server)
            let absent = try #require(
                try await server.failure("POST", Self.configMaps, configMap("a", ["a": ""])))
            #expect(
                absent.message.hasSuffix(
                    "no params found for policy binding with `Deny` parameterNotFoundAction"))
            try await Self.add(
                "/api/v1/namespaces/kube-system/configmaps", configMap("limits", ["most": "1"]),
                to: server)
            let two = configMap("b", ["a": "", "b": ""])
            let free = configMap("free", ["a": "", "b": ""])
            try await server.create(Self.configMaps, free)
            let refused = try await server.failure("POST", Self.configMaps, two)
            #expect(refused?.message.hasSuffix("denied request: too many") == true)
            var binding = try await server.get(Self.bindings + "/limit-binding")
            binding["spec"]["validationActions"] = ["Warn", "Audit"]
            _ = try await server.value("PUT", Self.bindings + "/limit-binding", binding)
            try await server.simulation.sleep(for: .milliseconds(1))
            let response = await server.send("POST", Self.configMaps, two)
            #expect(response.status == 201)
            #expect(
                response.headers["Warning"] == "299 - \"Validation failed for "
                    + "ValidatingAdmissionPolicy 'limit' with binding 'limit-binding': too many\"")
        }
    }

    @Test("a policy sees objects converted to its API version, unless matchPolicy is Exact")
    func equivalentVersions() throws {
        try TestServer().run { server in
            for (name, matching) in [("a", "Exact"), ("b", "Equivalent")] as [(String, Value)] {
                let constraints: Value = [
                    "matchPolicy": matching,
                    "resourceRules": [
                        [
                            "apiGroups": ["autoscaling"], "apiVersions": ["v1"],
                            "operations": ["CREATE"], "resources": ["horizontalpodautoscalers"],
                        ]
                    ],
                ]
                let rule: Value = [
                    "expression": "object.spec.targetCPUUtilizationPercentage < 90",
                    "message": .string("\(name): too lazy"),
                ]
                try await Self.add(
                    Self.policies,
                    Self.policy(name, ["matchConstraints": constraints, "validations": [rule]]),
                    to: server)
                try await Self.add(Self.bindings, Self.binding(name), to: server)
            }
            let target: Value = ["type": "Utilization", "averageUtilization": 95]
            let autoscaler: Value = [
                "metadata": ["name": "web"],
                "spec": [
                    "maxReplicas": 3,
                    "scaleTargetRef": [
                        "apiVersion": "apps/v1", "kind": "Deployment", "name": "web",
                    ],
                    "metrics": [
                        ["type": "Resource", "resource": ["name": "cpu", "target": target]]
                    ],
                ],
            ]
            let refusal = try await server.failure(
                "POST", "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers",
                autoscaler)
            #expect(refusal?.message.hasSuffix("denied request: b: too lazy") == true)
        }
    }

    @Test("a failing expression rejects the request, unless failures are ignored")
    func failures() throws {
        try TestServer().run { server in
            for (name, failurePolicy) in [("strict", "Fail"), ("lax", "Ignore")] {
                try await Self.add(
                    Self.policies,
                    Self.policy(
                        name,
                        [
                            "failurePolicy": .string(failurePolicy),
                            "validations": [["expression": "object.data.missing == 'x'"]],
                        ]), to: server)
            }
            try await Self.add(Self.bindings, Self.binding("lax"), to: server)
            try await server.create(Self.configMaps, configMap("a", ["k": "v"]))
            try await Self.add(Self.bindings, Self.binding("strict"), to: server)
            let failure = try await server.failure(
                "POST", Self.configMaps, configMap("b", ["k": "v"]))
            #expect(
                failure?.message.hasSuffix(
                    "expression 'object.data.missing == 'x'' resulted in error: "
                        + "no such key: missing") == true)
        }
    }

    @Test("an expression can call the authorizer")
    func authorizer() throws {
        try TestServer().run { server in
            let question =
                "authorizer.group('').resource('secrets').namespace('default').check('create')"
                + ".allowed() && authorizer.requestResource.check('delete').allowed()"
            try await Self.add(
                Self.policies,
                Self.policy("may", ["validations": [["expression": .string(question)]]]), to: server
            )
            try await Self.add(Self.bindings, Self.binding("may"), to: server)
            try await Self.add(
                "/apis/rbac.authorization.k8s.io/v1/clusterroles",
                [
                    "metadata": ["name": "maps"],
                    "rules": [["apiGroups": [""], "resources": ["configmaps"], "verbs": ["*"]]],
                ], to: server)
            try await Self.add(
                "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                [
                    "metadata": ["name": "maps"],
                    "roleRef": [
                        "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole",
                        "name": "maps",
                    ],
                    "subjects": [
                        ["kind": "User", "name": "jane", "apiGroup": "rbac.authorization.k8s.io"]
                    ],
                ], to: server)
            try await server.create(Self.configMaps, configMap("of-admin"))
            let failure = try await server.failure(
                "POST", Self.configMaps, configMap("of-jane"), as: try server.certificate("jane"))
            #expect(failure?.message.contains("denied request: failed expression") == true)
        }
    }

    private static let uncompilable: [(Value, String)] = [
        (
            ["validations": [["expression": "object.x +"]]],
            "spec.validations[0].expression: Invalid value: \"object.x +\": compilation failed: "
                + "ERROR: <input>:1:11: Syntax error: mismatched input '<EOF>'"
        ),
        (
            ["validations": [["expression": "1"]]],
            "spec.validations[0].expression: Invalid value: \"1\": must evaluate to bool but got int"
        ),
        (
            ["validations": [["expression": "nothing.here"]]],
            "undeclared reference to 'nothing' (in container '')"
        ),
        (
            [
                "validations": [["expression": "variables.later"]],
                "variables": [
                    ["name": "a", "expression": "variables.b"],
                    ["name": "b", "expression": "1"],
                ],
            ],
            "undefined field 'b'"
        ),
        ([:], "spec.validations: Required value: validations or auditAnnotations must contain"),
        (
            ["validations": [["expression": "true", "messageExpression": "1"]]],
            "spec.validations[0].messageExpression: Invalid value: \"1\": must evaluate to string but got int"
        ),
        (
            ["validations": [["expression": "object.paused"]]],
            "spec.validations[0].expression: Invalid value: \"object.paused\": must evaluate to bool "
                + "but got dyn"
        ),
        (
            [
                "validations": [["expression": "true"]],
                "auditAnnotations": [["key": "a", "valueExpression": "1"]],
            ],
            "spec.auditAnnotations[0].valueExpression: Invalid value: \"1\": must evaluate to one of "
                + "[string null_type] but got int"
        ),
        (
            ["validations": [["expression": "true"]], "paramKind": ["apiVersion": "v1"]],
            "spec.paramKind.kind: Required value"
        ),
        (
            [
                "validations": [["expression": "true"]],
                "matchConditions": [
                    ["name": "a b", "expression": "request.kindd"]
                ],
            ],
            "undefined field 'kindd'"
        ),
    ]

    @Test(
        "an expression that does not compile is rejected with its field path",
        arguments: uncompilable)
    func refusals(_ members: Value, _ text: String) throws {
        try TestServer().run { server in
            let failure = try await server.failure(
                "POST", Self.policies, Self.policy("p", members))
            #expect(failure?.code == 422)
            #expect(failure?.message.contains(text) == true, "\(failure?.message ?? "")")
        }
    }

    @Test("type errors in expressions are reported in the policy's status")
    func typeChecking() throws {
        try TestServer().run { server in
            try await server.create(
                CustomResourceTests.definitions,
                Self.definition(["size": ["type": "integer"]], rules: []))
            try await server.simulation.sleep(for: .seconds(1))
            func warnings(
                _ group: String, _ version: String, _ resource: String, _ validations: Value
            ) async throws -> [Value] {
                let rule: Value = [
                    "apiGroups": [.string(group)], "apiVersions": [.string(version)],
                    "operations": ["CREATE"], "resources": [.string(resource)],
                ]
                try await Self.add(
                    Self.policies,
                    Self.policy(
                        resource,
                        ["matchConstraints": ["resourceRules": [rule]], "validations": validations]),
                    to: server)
                let policy = try await server.get(Self.policies + "/" + resource)
                #expect(policy["status"]["observedGeneration"] == 1)
                return policy["status"]["typeChecking"]["expressionWarnings"].array ?? []
            }
            let built = try await warnings(
                "apps", "v1", "deployments",
                [
                    [
                        "expression": "object.spec.replicas > '1'",
                        "messageExpression": "'wants more than ' + object.spec.replicas",
                    ], ["expression": "object.spec.replicas > 1"],
                ])
            #expect(
                built.map { $0["fieldRef"] } == [
                    "spec.validations[0].expression", "spec.validations[0].messageExpression",
                ])
            #expect(
                built.first?["warning"].string == """
                    apps/v1, Kind=Deployment: ERROR: <input>:1:22: found no matching overload for \
                    '_>_' applied to '(int, string)'
                     | object.spec.replicas > '1'
                     | .....................^

                    """)
            let custom = try await warnings(
                "extensions.example.com", "v1", "websites",
                [["expression": "object.spec.size > 1"], ["expression": "object.spec.sizes > 1"]])
            #expect(custom.map { $0["fieldRef"] } == ["spec.validations[1].expression"])
        }
    }

    // MARK: - Custom resources

    private static func definition(_ properties: Value, rules: Value) -> Value {
        var definition = CustomResourceTests.definition
        let spec: Value = [
            "type": "object", "properties": properties, "x-kubernetes-validations": rules,
        ]
        let schema: Value = ["type": "object", "properties": ["spec": spec]]
        let version: Value = [
            "name": "v1", "served": true, "storage": true, "schema": ["openAPIV3Schema": schema],
        ]
        definition["spec"]["versions"] = [version]
        return definition
    }

    private static let properties: Value = [
        "least": ["type": "integer"], "most": ["type": "integer"],
        "name": [
            "type": "string", "maxLength": 20,
            "x-kubernetes-validations": [
                ["rule": "self == oldSelf", "message": "name is immutable"]
            ],
        ],
        "ports": [
            "type": "array", "x-kubernetes-list-type": "map", "maxItems": 9,
            "x-kubernetes-list-map-keys": ["name"],
            "items": [
                "type": "object", "required": ["name"],
                "properties": [
                    "name": ["type": "string", "maxLength": 63], "port": ["type": "integer"],
                ],
                "x-kubernetes-validations": [
                    [
                        "rule": "self.port < 65536", "reason": "FieldValueForbidden",
                        "messageExpression": "'port ' + self.name + ' is too large'",
                        "fieldPath": ".port",
                    ]
                ],
            ],
        ],
    ]

    @Test("the rules of a custom resource are enforced on create and on update")
    func customRules() throws {
        try TestServer().run { server in
            try await server.create(
                CustomResourceTests.definitions,
                Self.definition(Self.properties, rules: [["rule": "self.least <= self.most"]]))
            try await server.simulation.sleep(for: .seconds(1))
            let path = CustomResourceTests.websites
            func problem(_ spec: Value) async throws -> String {
                try await server.failure("POST", path, CustomResourceTests.website("w", spec))?
                    .message ?? ""
            }
            #expect(
                try await problem(["least": 2, "most": 1])
                    == "Website.extensions.example.com \"w\" is invalid: spec: Invalid value: "
                    + "failed rule: self.least <= self.most")
            #expect(
                try await problem(
                    ["least": 1, "most": 1, "ports": [["name": "a", "port": 70000]]]
                ).hasSuffix("spec.ports[0].port: Forbidden: port a is too large"))
            #expect(
                try await problem(["least": 1]).hasSuffix(
                    "no such key: most evaluating rule: self.least <= self.most"))
            #expect(
                try await problem(["least": "x", "most": 1]).contains(
                    "<nil>: Invalid value: null: some validation rules were not checked"))
            var site = try await server.create(
                path, CustomResourceTests.website("w", ["least": 1, "most": 1, "name": "n"]))
            site["spec"]["name"] = "m"
            let failure = try await server.failure("PUT", path + "/w", site)
            #expect(
                failure?.message.hasSuffix(
                    "spec.name: Invalid value: \"m\": name is immutable") == true)
        }
    }

    @Test(
        "a definition with an invalid rule is rejected",
        arguments: [
            ("self.z == 1", "ERROR: <input>:1:5: undefined field 'z'\n | self.z == 1\n | ....^"),
            ("self.least ==", "compilation failed: ERROR: <input>:1:14: Syntax error"),
            ("self.least", "cel expression must evaluate to a bool"), ("", "rule is not specified"),
        ])
    func badRules(_ rule: String, _ text: String) throws {
        try TestServer().run { server in
            let failure = try await server.failure(
                "POST", CustomResourceTests.definitions,
                Self.definition(Self.properties, rules: [["rule": .string(rule)]]))
            #expect(failure?.message.contains(text) == true, "\(failure?.message ?? "")")
        }
    }

    @Test(
        "a rule whose estimated cost is too high is rejected, unless the schema sets limits",
        arguments: [
            ("self.l.all(a, a > 0)", nil),
            ("self.l.all(a, self.l.all(b, a != b))", "more than 100x"),
            ("self.short.all(a, self.short.all(b, a != b))", nil),
            ("self.name.matches('^[a-z]+$') && self.name.size() < 9", nil),
            ("self.words.all(w, w.contains('x'))", "more than 100x"),
            ("self.shortWords.all(w, w.contains('x'))", nil),
            // The estimate assumes 3,145,726 / 8 entries, each costing 49. Most of the 49 is for comparing 400 bytes.
            ("self.labels.all(k, self.labels[k] == self.name)", "1.9x"),
            ("self.words.exists(w, w == self.name)", "4.9x"),
            // The length of a number converted to a string cannot be estimated.
            ("self.short.all(a, self.words.exists(w, w == string(a)))", "more than 100x"),
        ] as [(String, String?)])
    func estimates(_ rule: String, _ factor: String?) throws {
        let word: Value = ["type": "string", "maxLength": 20]
        let properties: Value = [
            "l": ["type": "array", "items": ["type": "integer"]],
            "short": ["type": "array", "maxItems": 30, "items": ["type": "integer"]],
            "name": ["type": "string", "maxLength": 100],
            "words": ["type": "array", "items": ["type": "string"]],
            "shortWords": ["type": "array", "maxItems": 100, "items": word],
            "labels": ["type": "object", "additionalProperties": ["type": "string"]],
        ]
        try TestServer().run { server in
            let failure = try await server.failure(
                "POST", CustomResourceTests.definitions,
                Self.definition(properties, rules: [["rule": .string(rule)]]))
            let expected = factor.map {
                "spec.validation.openAPIV3Schema.properties[spec]."
                    + "x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds "
                    + "budget by factor of \($0) (try simplifying the rule, or adding maxItems, "
                    + "maxProperties, and maxLength where arrays, maps, and strings are declared)"
            }
            #expect((failure == nil) == (expected == nil), "\(failure?.message ?? "")")
            if let expected {
                #expect(failure?.message.contains(expected) == true, "\(failure?.message ?? "")")
            }
        }
    }

    @Test("a rule that exceeds its cost limit stops validation without crashing the server")
    func dearRules() throws {
        try TestServer().run { server in
            var list: Value = ["type": "array", "items": ["type": "integer"]]
            let rule = "self.l.all(a, self.l.all(b, a + b > 0))"
            list["maxItems"] = 1000
            try await server.create(
                CustomResourceTests.definitions,
                Self.definition(["l": list], rules: [["rule": .string(rule)]]))
            try await server.simulation.sleep(for: .seconds(1))
            let numbers = Value.array((1...1000).map { .int($0) })
            let failure = try await server.failure(
                "POST", CustomResourceTests.websites,
                CustomResourceTests.website("w", ["l": numbers]))
            #expect(
                failure?.message.contains(
                    "no further validation rules will be run due to call cost exceeds limit")
                    == true)
        }
    }
}
