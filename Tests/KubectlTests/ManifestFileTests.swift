import Encoding
import API
import Simulation
import TestSupport
import Testing

@testable import Kubectl

@Suite("Files that kubectl reads", .contained)
struct ManifestFileTests {
    private let simulation = Simulation(seed: 1)

    /// Runs a command on files with the given contents, and returns its output and its requests.
    private func run(
        _ line: String, _ files: [String: String], _ answers: [String: Value] = [:]
    ) throws -> (printed: Printed, requests: [APIRequest]) {
        let server = FakeServer(simulation)
        for (request, body) in answers { server.answer(request, body) }
        var memory = MemoryFiles()
        for (name, text) in files { memory.contents["/root/" + name] = text }
        let printed = try kubectl(shellWords(line), simulation, server, files: memory)
        return (printed, server.requests.value.filter { $0.method != "GET" })
    }

    private func body(_ request: APIRequest?) -> Value {
        guard case .value(let value) = request?.body else { return .null }
        return value
    }

    private static let maps = "/api/v1/namespaces/default/configmaps"
    private static let export = """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: a, resourceVersion: '7', uid: u, creationTimestamp: '2023-03-15T14:10:00Z'}
        data: {x: z}
        """

    @Test(
        "an exported object can be created again",
        arguments: ["create -f a.yaml", "apply -f a.yaml", "replace --force -f a.yaml"])
    func exports(_ line: String) throws {
        let (printed, requests) = try run(
            line, ["a.yaml": Self.export], ["POST \(Self.maps)": ["metadata": ["name": "a"]]])
        #expect(printed.code == 0, "\(printed)")
        let sent = body(requests.last { $0.method == "POST" })["metadata"]
        #expect(sent["resourceVersion"] == nil)
        #expect(sent["uid"] == "u")
    }

    @Test("replace sends the resourceVersion, so that nobody's change is lost")
    func replacing() throws {
        let (_, requests) = try run(
            "replace -f a.yaml", ["a.yaml": Self.export],
            ["PUT \(Self.maps)/a": ["metadata": ["name": "a"]]])
        #expect(body(requests.last)["metadata"]["resourceVersion"] == "7")
    }

    @Test("create updates the last-applied annotation of an exported object")
    func remembered() throws {
        let text = Self.export.replacing(
            "uid: u", with: "annotations: {\(LastApplied.annotation): old}")
        let (_, requests) = try run(
            "create -f a.yaml", ["a.yaml": text],
            ["POST \(Self.maps)": ["metadata": ["name": "a"]]])
        let kept = body(requests.last)["metadata"]["annotations"][LastApplied.annotation].string
        #expect(kept?.contains(#""data":{"x":"z"}"#) == true)
    }

    @Test("an env file may have been saved on Windows")
    func environmentFile() throws {
        let (printed, _) = try run(
            "create cm a --from-env-file=a.env --dry-run=client -o jsonpath='{.data}'",
            ["a.env": "\u{FEFF}A=1\r\n# note\r\n\r\n  B=two words \r\nC="])
        #expect(printed.output == #"{"A":"1","B":"two words ","C":""}"#)
    }

    @Test("a custom-columns file may have Windows line endings")
    func columnsFile() throws {
        let map: Value = ["metadata": ["name": "a", "uid": "u"]]
        let (printed, _) = try run(
            "get cm a -o custom-columns-file=c.txt",
            ["c.txt": "NAME UID\r\nmetadata.name .metadata.uid\r\n"], ["GET \(Self.maps)/a": map])
        #expect(printed.output == "NAME   UID\na      u\n")
        let (short, _) = try run("get cm a -o custom-columns-file=c.txt", ["c.txt": "NAME\r\n"])
        #expect(short.error.hasPrefix("error: invalid template, missing spec line."))
    }

    @Test("control characters of names and messages do not reach the terminal")
    func controlCharacters() throws {
        let status = Status(
            code: 422, reason: .invalid, message: "x",
            details: .init(
                name: "\u{1B}[32ms\no", kind: "Pod",
                causes: [.init(reason: "x", message: "no\u{07}", field: "f")]))
        #expect(
            TerminalText.escaped(KubectlError.server(status).report)
                == #"The Pod "\x1b[32ms\no" is invalid: f: no\a"# + "\n")
        let table: Value = [
            "kind": "Table", "metadata": [:],
            "columnDefinitions": [["name": "Name"], ["name": "Note"], ["name": "End"]],
            "rows": [["cells": ["a\u{1B}[1m", "one\ntwo", "\u{9B}1m"], "object": [:]]],
        ]
        let (printed, _) = try run("get cm", [:], ["GET \(Self.maps)": table])
        #expect(
            printed.output == """
                NAME     NOTE     END
                a^[[1m   one...   \\u009b1m

                """)
    }

    @Test(
        "no item of a List is sent if any item has a misspelt field",
        arguments: ["create", "apply", "replace"])
    func lists(_ verb: String) throws {
        let text = """
            apiVersion: v1
            kind: List
            items:
            - {apiVersion: v1, kind: ConfigMap, metadata: {name: good}}
            - {apiVersion: v1, kind: ConfigMap, metadata: {name: bad, lables: {a: b}}}
            """
        let (printed, requests) = try run("\(verb) -f a.yaml", ["a.yaml": text])
        #expect(requests.isEmpty)
        #expect(printed.code == 1)
        #expect(
            printed.error
                == "error: error validating \"a.yaml\": error validating data:"
                + " ValidationError(ConfigMap.metadata): unknown field \"lables\" in"
                + " io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta; if you choose to ignore these"
                + " errors, turn validation off with --validate=false\n")
    }
}
