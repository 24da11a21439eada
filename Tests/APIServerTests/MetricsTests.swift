import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("Metrics", .contained)
struct MetricsTests {
    @Test("the metrics count API requests, etcd's responses and stored objects")
    func counts() throws {
        try TestServer().run { server in
            try await server.create(configMaps, configMap("a"))
            _ = try await server.get(configMaps + "/a")
            _ = try await server.get(configMaps + "/a")
            try await server.simulation.sleep(for: .milliseconds(1))
            let text = await server.curl("GET", "/metrics").text
            let lines = text.split(separator: "\n").map(String.init)
            let get =
                "component=\"apiserver\",dry_run=\"\",group=\"\",resource=\"configmaps\","
                + "scope=\"resource\",subresource=\"\",verb=\"GET\",version=\"v1\""
            #expect(lines.contains("apiserver_request_total{code=\"200\",\(get)} 2"))
            #expect(lines.contains("apiserver_request_duration_seconds_count{\(get)} 2"))
            // The count includes a ConfigMap that the server creates to track legacy tokens.
            #expect(
                lines.contains(
                    "etcd_requests_total{group=\"\",operation=\"create\",resource=\"configmaps\"} 2"
                ))
            #expect(
                lines.contains("apiserver_resource_objects{group=\"\",resource=\"configmaps\"} 2"))
            let types = lines.filter { $0.hasPrefix("# TYPE") }
            #expect(types == types.sorted())
        }
    }

    @Test("flow control reports the flow schema and priority level of requests")
    func flows() throws {
        try TestServer().run { server in
            let path = "/debug/api_priority_and_fairness/dump_"
            let levels = await server.curl("GET", path + "priority_levels").text
            #expect(
                levels.hasPrefix(
                    """
                    PriorityLevelName, ActiveQueues, IsIdle, IsQuiescing, WaitingRequests, \
                    ExecutingRequests, DispatchedRequests, RejectedRequests, TimedoutRequests, \
                    CancelledRequests
                    catch-all,         0,            true,   false,       0,               \
                    0,                 0,                  0,                0,                0
                    exempt,            0,            false,  false,       0,               \
                    1,                 0,                  0,                0,                0

                    """))
            let queues = await server.curl("GET", path + "queues").text
            #expect(queues.contains("\nleader-election,   15,     0,               0, "))
            let requests = await server.curl("GET", path + "requests?includeRequestDetails=1").text
            #expect(requests.contains("\nexempt,            exempt,         -1,         -1, "))
            #expect(requests.contains("admin,    get,    \(path)requests, "))
            let metrics = await server.curl("GET", "/metrics").text
            let flow = "{flow_schema=\"exempt\",priority_level=\"exempt\"}"
            #expect(
                metrics.contains("apiserver_flowcontrol_dispatched_requests_total\(flow) 3\n"))
        }
    }
}
