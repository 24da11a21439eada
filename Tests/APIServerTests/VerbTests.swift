@testable import API
import Simulation
import Encoding
import TestSupport
import Testing

@testable import APIServer

@Suite("verbs", .contained)
struct VerbTests {
    @Test("a paginated list keeps its revision, and can use the newest one after a compaction")
    func continueAfterCompaction() throws {
        try TestServer().run { server in
            for number in 0..<4 { try await server.create(configMaps, configMap("c\(number)")) }
            let page = try await server.get(configMaps + "?limit=2")
            let token = page["metadata"]["continue"].string ?? ""
            _ = try await server.value("DELETE", configMaps + "/c3")
            let next = try await server.get(configMaps + "?limit=2&continue=\(token)")
            #expect(
                (next["items"].array ?? []).compactMap { $0["metadata"]["name"].string }
                    == ["c2", "c3"])
            try await server.simulation.sleep(for: .seconds(11 * 60))
            let expired = try await server.failure("GET", configMaps + "?limit=2&continue=\(token)")
            #expect(expired?.code == 410)
            let fresh = expired?.continueToken ?? ""
            let rest = try await server.get(configMaps + "?limit=2&continue=\(fresh)")
            #expect(
                (rest["items"].array ?? []).compactMap { $0["metadata"]["name"].string } == ["c2"])
        }
    }

    @Test("objects are created and deleted in one namespace, but can be listed across all")
    func acrossNamespaces() throws {
        try TestServer().run { server in
            try await server.create(configMaps, configMap("a"))
            for method in ["POST", "DELETE"] {
                let failure = try await server.failure(method, "/api/v1/configmaps", configMap("b"))
                #expect(failure?.code == 405)
            }
            _ = try await server.get(configMaps + "/a")
        }
    }

    @Test("deleting a Job orphans its pods by default, with a warning")
    func orphans() throws {
        try TestServer().run { server in
            let jobs = "/apis/batch/v1/namespaces/default/jobs"
            for (name, options) in [("a", nil), ("b", #"{"propagationPolicy":"Background"}"#)] {
                let pod: Value = [
                    "containers": [["name": "c", "image": "i"]], "restartPolicy": "Never",
                ]
                try await server.create(
                    jobs,
                    ["metadata": ["name": .string(name)], "spec": ["template": ["spec": pod]]])
                let answer = await server.curl("DELETE", "\(jobs)/\(name)", options)
                let isWarned = answer.headers["Warning"]?.contains("child pods are preserved")
                #expect((isWarned == true) == (options == nil))
                let status = try JSONParser.parse(answer.text)
                #expect((status["metadata"]["finalizers"] == ["orphan"]) == (options == nil))
            }
        }
    }

    @Test("invalid delete options delete nothing")
    func badDeleteOptions() throws {
        try TestServer().run { server in
            try await server.create(configMaps, configMap("a"))
            for body in [
                #"{"gracePeriodSeconds":"x"}"#, #"{"kind":"Pod","apiVersion":"v1"}"#, "[]", "x",
                #"{"preconditions":{"uid":1}}"#,
            ] {
                #expect(await server.curl("DELETE", configMaps + "/a", body).status == 500)
            }
            _ = try await server.get(configMaps + "/a")
        }
    }

    @Test("the query of a delete is used only if the request has no body")
    func deleteBodyWins() throws {
        try TestServer().run { server in
            try await server.create(configMaps, configMap("a"))
            let query = configMaps + "/a?dryRun=All"
            #expect(await server.curl("DELETE", query).status == 200)
            _ = try await server.get(configMaps + "/a")
            #expect(await server.curl("DELETE", query, "{}").status == 200)
            #expect(try await server.failure("GET", configMaps + "/a")?.code == 404)
        }
    }

    // The first case comes from a recording of Kubernetes 1.36.
    @Test(
        "a strategic merge patch with a wrong type gets the converter's error message",
        arguments: [
            (#"{"spec":{"replicas":"x"}}"#, "unrecognized type: int32"),
            (#"{"spec":{"minReadySeconds":1.5}}"#, "cannot convert float64 to int32"),
            (#"{"metadata":{"labels":{"a":1}}}"#, "cannot convert int64 to string"),
            (#"{"metadata":{"labels":"x"}}"#, "cannot restore map from string"),
        ])
    func conversion(patch: String, text: String) throws {
        try TestServer().run { server in
            let path = "/apis/apps/v1/namespaces/default/deployments"
            try await server.create(
                path,
                [
                    "metadata": ["name": "d"],
                    "spec": [
                        "selector": ["matchLabels": ["a": "b"]],
                        "template": [
                            "metadata": ["labels": ["a": "b"]],
                            "spec": ["containers": [["name": "c", "image": "i"]]],
                        ],
                    ],
                ])
            let answer = await server.curl(
                "PATCH", path + "/d", patch, contentType: MediaType.strategicMergePatch)
            #expect(answer.status == 422)
            #expect(answer.text.contains("]]\\\": \(text)\""))
        }
    }

    @Test("the deprecated watch path may name one object")
    func oldWatch() throws {
        try TestServer().run { server in
            for name in ["a", "b"] { try await server.create(configMaps, configMap(name)) }
            let watch = try await server.watch(
                "/api/v1/watch/namespaces/default/configmaps/b?resourceVersion=0")
            try await server.simulation.sleep(for: .seconds(1))
            #expect(drain(watch).map { $0.prefix(7) } == ["ADDED b"])
        }
    }

    @Test("strict decoding reports its errors in the order of the body")
    func strictOrder() throws {
        try TestServer().run { server in
            let body = """
                {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"d"},"spec":{
                "unknown1":"v","unknownDupe":"v","unknownDupe":"w","paused":true,"paused":false,
                "template":{"spec":{"containers":[{"name":"c","image":"i","unknownNested":"v",
                "imagePullPolicy":"Always","imagePullPolicy":"Never"}]}}}}
                """
            let answer = await server.curl(
                "POST", "/apis/apps/v1/namespaces/default/deployments?fieldValidation=Strict", body)
            #expect(answer.status == 400)
            let status = try JSONParser.parse(answer.text)
            #expect(
                status["message"].string
                    == #"Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.unknown1", unknown field "spec.unknownDupe", duplicate field "spec.paused", unknown field "spec.template.spec.containers[0].unknownNested", duplicate field "spec.template.spec.containers[0].imagePullPolicy""#
            )
        }
    }

    @Test("duplicate keys in YAML are rejected or cause a warning")
    func yamlDuplicates() throws {
        try TestServer().run { server in
            let body = "metadata: {name: x}\ndata: {k: a}\ndata: {k: b}\n"
            let strict = await server.curl(
                "POST", configMaps + "?fieldValidation=Strict", body, contentType: MediaType.yaml)
            #expect(strict.status == 400)
            #expect(
                strict.text.contains(
                    #"strict decoding error: yaml: unmarshal errors:\n  line 3: key \"data\" already set in map"#
                ))
            let warned = await server.curl(
                "POST", configMaps + "?fieldValidation=Warn", body, contentType: MediaType.yaml)
            #expect(warned.status == 201)
            #expect(warned.headers["Warning"]?.contains("already set in map") == true)
        }
    }

    @Test("a protobuf watch sends framed events whose objects have the protobuf envelope")
    func protobufWatch() throws {
        try TestServer().run { server in
            try await server.create(configMaps, configMap("x", ["k": "v"]))
            let response = await server.send(
                "GET", configMaps + "?watch=1&fieldSelector=metadata.name=x",
                headers: [("Accept", MediaType.protobuf)])
            let type = response.headers["Content-Type"]
            #expect(type == "application/vnd.kubernetes.protobuf;stream=watch")
            guard case .watch(let stream) = response.body, let event = try await stream.next()
            else { throw TestServer.NoValue(response: "\(response)") }
            stream.stop()
            let frame = event.frame(contentType: type)
            let length = frame.prefix(4).reduce(0) { $0 << 8 | Int($1) }
            #expect(length == frame.count - 4)
            var reader = WireReader(frame[4...])
            var parts: [Int: ArraySlice<UInt8>] = [:]
            while let (number, payload) = try reader.next() {
                if case .bytes(let bytes) = payload { parts[number] = bytes }
            }
            #expect(parts[1].map { String(decoding: $0, as: UTF8.self) } == "ADDED")
            var raw = WireReader(parts[2] ?? [])
            guard case (_, .bytes(let object))? = try raw.next() else {
                throw TestServer.NoValue(response: "no object")
            }
            #expect(try ProtobufCodec.decode(Array(object))["data"]["k"].string == "v")
        }
    }

    @Test("an access review cannot be returned as a Table")
    func reviewAsTable() throws {
        try TestServer().run { server in
            let table = "application/json;as=Table;v=v1;g=meta.k8s.io"
            for (accept, status) in [(table, 406), (table + ",application/json", 201)] {
                let response = await server.send(
                    "POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                    [
                        "kind": "SelfSubjectAccessReview", "apiVersion": "authorization.k8s.io/v1",
                        "spec": ["nonResourceAttributes": ["path": "/", "verb": "get"]],
                    ], headers: [("Accept", accept)])
                #expect(response.status == status)
            }
        }
    }

    @Test("a delete with orphanDependents=false answers 202 if finalizers keep the object")
    func acceptedDeletion() throws {
        try TestServer().run { server in
            for (finalizers, status) in [([], 200), (["example.com/hold"], 202)] as [(Value, Int)] {
                try await server.create(
                    "/api/v1/namespaces/default/configmaps",
                    ["metadata": ["name": "a", "finalizers": finalizers]])
                let answer = await server.send(
                    "DELETE", "/api/v1/namespaces/default/configmaps/a",
                    ["kind": "DeleteOptions", "apiVersion": "v1", "orphanDependents": false])
                #expect(answer.status == status)
            }
        }
    }

    @Test("a request is assigned to the first FlowSchema that matches it")
    func flow() throws {
        try TestServer().run { server in
            let path = "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas"
            try await server.create(
                path,
                [
                    "metadata": ["name": "curious"],
                    "spec": [
                        "matchingPrecedence": 1000,
                        "priorityLevelConfiguration": ["name": "workload-low"],
                        "rules": [
                            [
                                "subjects": [["kind": "User", "user": ["name": "alice"]]],
                                "nonResourceRules": [
                                    ["verbs": ["*"], "nonResourceURLs": ["/version*"]]
                                ],
                            ]
                        ],
                    ],
                ])
            try await server.simulation.sleep(for: .milliseconds(1))
            for (user, path, schema) in [
                ("alice", "/version", "curious"), ("alice", "/healthz", "probes"),
                ("bob", "/version", "global-default"),
            ] {
                let answer = await server.curl(
                    "GET", path,
                    headers: [
                        ("Impersonate-User", user), ("Impersonate-Group", "system:authenticated"),
                    ])
                let uid = try await server.get(
                    "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/\(schema)")["metadata"][
                        "uid"]
                #expect(answer.headers["X-Kubernetes-Pf-Flowschema-Uid"] == uid.string)
            }
        }
    }

    @Test("a deleted priority level is no longer assigned to requests")
    func deletedLevel() throws {
        try TestServer().run { server in
            let path = "/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations/exempt"
            let header = "X-Kubernetes-Pf-Prioritylevel-Uid"
            let uid = try #require(try await server.get(path)["metadata"]["uid"].string)
            #expect(await server.curl("GET", "/version").headers[header] == uid)
            _ = try await server.value("DELETE", path)
            try await server.simulation.sleep(for: .milliseconds(1))
            #expect(await server.curl("GET", "/version").headers[header] != uid)
        }
    }

    @Test(
        "an invalid query is rejected",
        arguments: [
            ("timeout=soon", "", 400, "URL - time: invalid duration"),
            ("timeout=3m", "", 200, "ConfigMapList"),
            ("includeObject=All", ";as=Table;v=v1;g=meta.k8s.io", 400, "must be 'Metadata'"),
            (
                "watch=1&sendInitialEvents=1&allowWatchBookmarks=1&resourceVersionMatch=NotOlderThan",
                ";as=Foo;v=v1;g=meta.k8s.io", 406, "media types are accepted"
            ),
        ])
    func query(query: String, form: String, status: Int, text: String) throws {
        try TestServer().run { server in
            let answer = await server.curl(
                "GET", "/api/v1/namespaces/default/configmaps?" + query,
                headers: [("Accept", MediaType.json + form)])
            #expect(answer.status == status)
            #expect(answer.text.contains(text))
        }
    }
}
