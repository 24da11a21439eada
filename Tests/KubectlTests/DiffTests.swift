import API
import Simulation
import TestSupport
import Testing

@testable import Kubectl

@Suite("kubectl diff and apply --server-side", .contained)
struct DiffTests {
    private let simulation = Simulation(seed: 1)

    private static let file = """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: a}
        data: {k: "2"}
        """

    private func files() -> MemoryFiles {
        var files = MemoryFiles()
        files.contents["/root/a.yaml"] = Self.file
        return files
    }

    private static func object(_ value: String, _ managers: [Value] = []) -> Value {
        [
            "apiVersion": "v1", "kind": "ConfigMap", "data": ["k": .string(value)],
            "metadata": [
                "name": "a", "namespace": "default", "resourceVersion": "7",
                "annotations": [LastApplied.annotation: "{}\n"],
                "managedFields": .array(managers),
            ],
        ]
    }

    @Test("diff shows what a dry run would change, and exits with 1")
    func diff() throws {
        let server = FakeServer(simulation)
        let path = "/api/v1/namespaces/default/configmaps/a"
        server.answer("GET " + path, Self.object("1"))
        server.answer("PATCH " + path, Self.object("2"))
        let printed = try kubectl(
            ["diff", "-f", "a.yaml", "--server-side"], simulation, server, files: files())
        #expect(printed.code == 1)
        let lines = printed.output.split(separator: "\n")
        #expect(lines.first?.hasPrefix("diff -u -N /tmp/LIVE-") == true)
        #expect(lines.first?.hasSuffix("/v1.ConfigMap.default.a") == true)
        #expect(lines.contains("-  k: \"1\"") && lines.contains("+  k: \"2\""))
        let request = server.requests.value.last { $0.method == "PATCH" }
        #expect(request?.parameter("dryRun") == "All")
        #expect(request?.parameter("fieldManager") == "kubectl")
    }

    @Test("server-side apply takes over the fields of client-side apply, in four requests")
    func takeOver() throws {
        let server = FakeServer(simulation)
        let owned: Value = [
            "f:data": ["f:k": [:]],
            "f:metadata": ["f:annotations": [".": [:], "f:\(LastApplied.annotation)": [:]]],
        ]
        let managers: [Value] = [
            [
                "manager": "kubectl", "operation": "Apply", "apiVersion": "v1",
                "fieldsType": "FieldsV1", "fieldsV1": ["f:data": ["f:l": [:]]],
            ],
            [
                "manager": "kubectl-client-side-apply", "operation": "Update", "apiVersion": "v1",
                "fieldsType": "FieldsV1", "fieldsV1": owned,
            ],
        ]
        server.answer(
            "PATCH /api/v1/namespaces/default/configmaps/a", Self.object("2", managers))
        let printed = try kubectl(
            ["apply", "-f", "a.yaml", "--server-side"], simulation, server, files: files())
        #expect(printed.output == "configmap/a serverside-applied\n")
        let patches = server.requests.value.filter { $0.method == "PATCH" }
        #expect(
            patches.map { $0.parameter("fieldManager") ?? "" }
                == ["kubectl", "kubectl-last-applied", "kubectl", "kubectl"])
        guard patches.count == 4, case .value(let patch) = patches[2].body else {
            Issue.record("no patch of the managers")
            return
        }
        let fields = patch.array?.first?["value"].array ?? []
        #expect(fields.count == 1)
        #expect(
            fields.first.map { JSONWriter.text($0["fieldsV1"] ?? .null, sortedKeys: true) }
                == "{\"f:data\":{\"f:k\":{},\"f:l\":{}},\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:\(LastApplied.annotation)\":{}}}}"
        )
        #expect(patch.array?.last?["value"].string == "7")
    }
}
