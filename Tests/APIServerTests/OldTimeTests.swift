import API
import TestSupport
import Testing

@testable import APIServer

@Suite("times of other centuries", .contained)
struct OldTimeTests {
    private static let leases = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
    private static let events = "/api/v1/namespaces/default/events"

    @Test(
        "a Lease keeps the year that it was given, and its table is printed",
        arguments: [
            "1600-01-01T00:00:05.000000Z", "9999-12-31T23:59:59.999999Z",
        ])
    func lease(time: String) throws {
        try TestServer().run { server in
            let made = try await server.create(
                Self.leases,
                ["metadata": ["name": "l"], "spec": ["renewTime": .string(time)]])
            #expect(made["spec"]["renewTime"].string == time)
            for path in [Self.leases, Self.leases + "/l"] {
                let table = await server.curl(
                    "GET", path,
                    headers: [("Accept", "application/json;as=Table;g=meta.k8s.io;v=v1")])
                #expect(table.status == 200)
            }
        }
    }

    @Test("an Event from 1600 has an age of 292 years, Go's maximum duration")
    func event() throws {
        try TestServer().run { server in
            try await server.create(
                Self.events,
                [
                    "metadata": ["name": "e"], "involvedObject": ["namespace": "default"],
                    "lastTimestamp": "1600-01-01T00:00:05Z",
                    "firstTimestamp": "1600-01-01T00:00:05Z",
                ])
            let table = await server.curl(
                "GET", Self.events,
                headers: [("Accept", "application/json;as=Table;g=meta.k8s.io;v=v1")])
            #expect(table.text.contains(#""292y""#), "\(table.text)")
        }
    }

    @Test("old times survive a protobuf round trip, and the start of year 1 means unset")
    func protobuf() throws {
        func sent(_ time: String) throws -> Value? {
            let lease: Value = [
                "apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
                "metadata": ["name": "l"], "spec": ["renewTime": .string(time)],
            ]
            return try ProtobufCodec.decode(try ProtobufCodec.encode(lease))["spec"]["renewTime"]
        }
        for time in ["0001-01-01T00:00:01.000000Z", "1600-01-01T00:00:05.250000Z"] {
            #expect(try sent(time) == .string(time))
        }
        #expect(try sent("0001-01-01T00:00:00.000000Z") == .null)
    }

    @Test("generations and annotations may hold the maximum integer")
    func counters() throws {
        try TestServer().run { server in
            let path = "/apis/apps/v1/namespaces/default/daemonsets"
            let template: Value = [
                "metadata": ["labels": ["a": "b"]],
                "spec": ["containers": [["name": "c", "image": "i"]]],
            ]
            try await server.create(
                path,
                [
                    "metadata": [
                        "name": "d", "generation": .int(.max),
                        "annotations": [
                            "deprecated.daemonset.template.generation": "9223372036854775807"
                        ],
                    ],
                    "spec": ["selector": ["matchLabels": ["a": "b"]], "template": template],
                ])
            let changed = try await server.value(
                "PATCH", path + "/d",
                ["spec": ["template": ["spec": ["terminationGracePeriodSeconds": 1]]]],
                contentType: MediaType.mergePatch)
            #expect(changed["metadata"]["name"].string == "d")
            try await server.create(
                configMaps,
                [
                    "metadata": [
                        "name": "m", "generation": .int(.max), "finalizers": ["example.com/f"],
                    ]
                ])
            let response = await server.send("DELETE", configMaps + "/m")
            #expect(response.status == 200)
        }
    }
}
