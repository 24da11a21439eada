import API
import TestSupport
import Testing

@testable import Cluster

@Suite("The guard of a real cluster", .contained)
struct NamespaceGuardTests {
    private func isSent(_ method: String, _ path: String) -> Bool {
        NamespaceGuard(namespace: "own").refusal(of: APIRequest(method: method, path: path)) == nil
    }

    @Test("the namespace guard allows writes only to resources in the lab's namespace")
    func everyResource() {
        for resource in ResourceCatalog.shared.resources
        where !resource.name.hasPrefix("selfsubject") {
            let base =
                (resource.group.isEmpty ? "/api/" : "/apis/\(resource.group)/") + resource.version
            for tail in ["", "/own", "/own/status"] {
                let wide = "\(base)/\(resource.name)\(tail)"
                let other = "\(base)/namespaces/owner/\(resource.name)\(tail)"
                let own = "\(base)/namespaces/own/\(resource.name)\(tail)"
                #expect(isSent("GET", wide) && isSent("GET", other))
                for method in ["POST", "PUT", "PATCH", "DELETE", "delete"] {
                    #expect(!isSent(method, wide) && !isSent(method, other), "\(method) \(wide)")
                    if resource.isNamespaced { #expect(isSent(method, own), "\(method) \(own)") }
                }
            }
        }
    }

    @Test(
        "a GET is refused if it accesses a node or a pod in another namespace, or if its path is ambiguous",
        arguments: [
            "/api/v1/namespaces/other/pods/a/exec", "/api/v1/namespaces/other/pods/a/%65xec",
            "/api/v1/namespaces/other/pods/a/portforward",
            "/api/v1/namespaces/other/services/a/proxy/x",
            "/api/v1/nodes/a/proxy/exec/x/y/z", "/api/v1/proxy/nodes/a",
            "/api/v1/namespaces/own/../other/pods/a/exec",
            "/api/v1/namespaces/own/%2e%2e/other/pods/a/exec",
            "//api/v1/namespaces/other/pods/a/exec", "/api/v1/namespaces/other/pods/a/exec#/x",
            "/api/v1/namespaces/own/pods/%252e%252e", "/version HTTP/1.1\r\n\r\nDELETE /api",
            "http://other/api",
        ])
    func refused(path: String) { #expect(!isSent("GET", path)) }

    @Test("self-subject reviews, and streams to pods of the lab's namespace, are allowed")
    func sent() {
        #expect(isSent("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"))
        #expect(isSent("POST", "/api/v1/namespaces/own/pods/a/exec"))
        #expect(!isSent("POST", "/apis/example.com/v1/selfsubjectaccessreviews"))
    }
}
