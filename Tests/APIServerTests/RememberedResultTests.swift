import API
import Simulation
import TestSupport
import Testing

@testable import APIServer
@testable import Kinds

@Suite("Results that the API server does not compute again", .contained)
struct RememberedResultTests {
    @Test("a new object gets the same managedFields whatever was created before it")
    func createdFields() throws {
        let server = try TestServer()
        let resource = try #require(server.server.registry.resource(Pod.resource))
        let random = server.simulation.random("test")
        func pick<Item>(_ items: [Item]) -> Item { items[random.int(in: items.indices)] }
        var remembered = CreatedFields()
        var pod = Value.null
        var manager = "a"
        for step in 0..<2000 {
            let text: Value? = pick([nil, "", "0", "a", "b"])
            switch random.int(in: 0..<5) {
            case 0: pod["metadata"]["labels"] = text.map { [pick(["a", "b"]): $0] }
            case 1: pod["spec"]["containers"] = text.map { [["name": $0]] }
            case 2: pod["spec"]["os"]["name"] = text
            case 3: pod["spec"]["hostPID"] = pick([nil, true, false])
            default: manager = pick(["a", "b"])
            }
            pod["metadata"]["name"] = .string("p\(step)")
            let options = WriteOptions(user: .apiServer, fieldManager: manager)
            var found = pod
            var expected = pod
            remembered.record(&found, options: options, resource: resource, now: "\(step)")
            FieldTracking.record(
                &expected, old: nil, options: options, resource: resource, now: "\(step)")
            try #require(JSONWriter.text(found) == JSONWriter.text(expected))
        }
    }

    @Test("a field that is always written has a manager only if it is not empty")
    func emptyText() throws {
        try TestServer().run { server in
            for component in ["a", "", "b"] {
                let event = try await server.create(
                    "/api/v1/namespaces/default/events",
                    ["metadata": ["generateName": "e"], "reportingComponent": .string(component)])
                let fields = event["metadata"]["managedFields"].array?.first["fieldsV1"]
                #expect((fields["f:reportingComponent"] == nil) == component.isEmpty)
            }
        }
    }

    @Test("the projected token volume needs no defaults and passes validation, even as a copy")
    func tokenProjection() throws {
        let copy = try JSONParser.parse(JSONWriter.compact(TokenProjection.source))
        var volume: Value = ["name": "token", "projected": copy]
        volume.editObject(VolumeDefaults.fill)
        #expect(!TokenProjection.isSource(copy) && volume["projected"] == copy)
        #expect(ProjectedValidation.problems(Field(copy)).isEmpty)
        #expect(VolumeWarnings.problems(Field([volume])).isEmpty)
    }
}
