import API
import PKI
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("Streams and proxies at the API server", .contained)
struct StreamAccessTests {
    @Test("a WebSocket needs the verb create although it uses GET; a plain GET needs only get")
    func createPermission() throws {
        let server = try TestServer()
        let ann = try server.authority.issue(
            commonName: "ann", organizations: ["x"], for: .client
        ).chain
        try server.run { server in
            let rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"
            let rule: Value = [
                "apiGroups": [""], "resources": ["pods/exec"], "verbs": ["get"],
            ]
            _ = try await server.create(
                "\(rbac)/roles", ["metadata": ["name": "look"], "rules": .array([rule])])
            _ = try await server.create(
                "\(rbac)/rolebindings",
                [
                    "metadata": ["name": "look"],
                    "roleRef": [
                        "apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "look",
                    ],
                    "subjects": [
                        ["apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "ann"]
                    ],
                ])
            try await server.simulation.sleep(for: .seconds(1))
            let path = "/api/v1/namespaces/default/pods/web/exec?command=ls&stdout=true"
            let plain = await server.curl("GET", path, as: ann)
            #expect(plain.status == 404)
            let socket = await server.curl(
                "GET", path, headers: [("Upgrade", "websocket")], as: ann)
            #expect(socket.status == 403)
            #expect(
                socket.text.contains(
                    #"User \"ann\" cannot create resource \"pods/exec\" in API group \"\""#))
        }
    }

    @Test("an unreachable kubelet is reported with Go's error message before any stream opens")
    func unreachableKubelet() throws {
        try TestServer().run { server in
            let pods = "/api/v1/namespaces/default/pods"
            try await server.create("/api/v1/nodes", ["metadata": ["name": "gone"]])
            try await server.create(
                pods,
                [
                    "metadata": ["name": "web"],
                    "spec": [
                        "nodeName": "gone", "containers": [["name": "main", "image": "nginx"]],
                    ],
                ])
            let why = "dial tcp: lookup gone: no such host"
            let url = #"\"https://gone:10250/containerLogs/default/web/main?follow=true\"#
            for (method, path, message) in [
                ("GET", "log?follow=true", #"Get \#(url)": \#(why)"#),
                ("POST", "exec?command=ls&stdout=true", "error dialing backend: " + why),
                ("POST", "portforward", "error dialing backend: " + why),
            ] {
                let answer = await server.curl(
                    method, "\(pods)/web/\(path)", headers: [("Upgrade", "SPDY/3.1")])
                #expect(answer.status == 500)
                #expect(answer.text.contains(#""message": "\#(message)""#), "\(answer.text)")
            }
        }
    }

    @Test(
        "a proxy's name may have a scheme and a port",
        arguments: [
            ("web", "web  false"), ("web:80", "web 80 false"), ("https:web:main", "web main true"),
            ("http:web:", "web  false"), (":web:1", "web 1 false"),
        ])
    func proxyName(text: String, expected: String) throws {
        let name = try ProxyName(text)
        #expect("\(name.name) \(name.port) \(name.isSecure)" == expected)
    }

    @Test("an invalid proxy name is refused", arguments: ["", ":", "a:b:c:d", "ftp:web:1"])
    func badProxyName(text: String) {
        #expect(throws: Status.self) { try ProxyName(text) }
    }

    @Test("an invalid port number is refused", arguments: ["web:0", "web:65536", "web:x"])
    func badPort(text: String) throws {
        let name = try ProxyName(text)
        #expect(throws: Status.self) { try name.number }
    }
}
