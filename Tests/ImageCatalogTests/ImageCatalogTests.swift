import API
import ContainerRuntime
import Foundation
import Machine
import Simulation
import TestSupport
import Testing

@testable import ImageCatalog
@testable import Userland

@Suite("The catalog of images", .contained)
struct ImageCatalogTests {
    private static let root = URL(filePath: #filePath).appending(path: "../../..").standardized.path

    private func bases() throws -> (Simulation, BaseImages) {
        let simulation = Simulation(seed: 1)
        return (simulation, try BaseImages(simulation, applets: BusyboxApplets.names))
    }

    @Test("every catalog row builds an image that has its command and only valid scripts")
    func rows() throws {
        let (_, bases) = try bases()
        #expect(ImageCatalog.names.count >= 200)
        // Like the real ones, the distroless bases have no command.
        for name in ImageCatalog.names where !name.contains("/distroless/") {
            #expect(throws: Never.self, "\(name)") {
                let image = try #require(
                    try ImageReference(name).flatMap {
                        try ImageCatalog.row(name).image($0, on: bases)
                    })
                let command = try #require((image.config.entrypoint + image.config.command).first)
                #expect(
                    ["", "/bin/", "/usr/bin/", "/usr/local/bin/"].contains {
                        image.files.exists($0 + command)
                    }, "\(name)")
                for script in ["start", "serve"].compactMap({
                    try? image.files.read("/usr/local/bin/" + $0)
                }) {
                    var parser = Parser(script, dialect: .ash, aliases: [:])
                    while try parser.nextCommand() != nil {}
                }
            }
        }
    }

    @Test("every row has only the fields that the table in ImageRow.swift lists")
    func fields() throws {
        let source = try String(
            contentsOfFile: "\(Self.root)/Sources/Node/ImageCatalog/ImageRow.swift",
            encoding: .utf8)
        let known: [String] = source.components(separatedBy: "\n/// | ").dropFirst().flatMap {
            $0.prefix { $0 != "|" }.split { !$0.isLetter }.map(String.init)
        }
        for name in ImageCatalog.texts.keys.sorted() {
            let row = try ImageCatalog.row(name).fields
            let ofTags: [Value] = row["when"].object?.map { $1 } ?? []
            let fields: [String] = ([row] + ofTags).flatMap { $0.object?.map { $0.0 } ?? [] }
            #expect(fields.filter { !known.contains($0) } == [], "unknown fields of \(name)")
        }
    }

    @Test("every step has one action, a message, and only the fields that StartUpStep lists")
    func steps() throws {
        let actions = StartUpStep.Action.allCases.map(\.rawValue)
        for name in ImageCatalog.names {
            guard let steps = try ImageCatalog.row(name).fields["steps"]?.object else { continue }
            for (key, step) in steps {
                let fields = step.object?.map { $0.0 } ?? []
                #expect(fields.count(where: actions.contains) == 1, "\(name): \(key)")
                #expect(step["says"] != nil || step["listen"] != nil, "\(name): \(key)")
                #expect(
                    Set(fields).isSubset(of: actions + ["to", "entrypoint", "says", "then"]),
                    "\(name): \(key)")
            }
        }
    }

    @Test("every row with the field `serves` has a port")
    func ports() throws {
        for name in ImageCatalog.names {
            let row = try ImageCatalog.row(name)
            #expect(row.fields["serves"] == nil || !row.words("ports").isEmpty, "\(name)")
        }
    }

    @Test("tags and names that courses use exist, and typos do not")
    func names() throws {
        let (simulation, bases) = try bases()
        let catalog = ImageCatalog(simulation, on: bases)
        func found(_ names: String) -> [Bool] {
            names.split(separator: " ").map {
                ImageReference(String($0)).flatMap(catalog.image) != nil
            }
        }
        #expect(
            !found(
                "perl:5.34-slim nginx:1.7 nginx:1.8 nginx:1.10.2 nginx:1.15.12 nginx:1.25.5-alpine nginx:stable-alpine3.19-slim nginx:alpine alpine:3.17.3 redis:6.0.5"
            ).contains(false))
        #expect(
            !found(
                "docker.io/httpd public.ecr.aws/docker/library/redis:7 k8s.gcr.io/pause:3.10 bitnami/redis bitnamilegacy/redis:7.2.4-debian-12-r9 ubuntu:20.04"
            ).contains(false))
        #expect(
            !found(
                "nginx:1.30 postgres:17.9 postgres:18.3 mysql:9.7 mariadb:12.2 mongo:8.3 rabbitmq:4.3 httpd:2.4.68 wordpress:7 redis:8.10-alpine"
            ).contains(false))
        #expect(
            !found(
                "bitnami/redis:7.2.4 postgres:42 nginx:2.0 nginx:1.27.x-typo nginx:1.91 nginx:1.14.9 nginx:alpin nginx:1.27- ngnix redis123 busybox@sha256:12 nowhere.io/nginx"
            ).contains(true))
    }

    @Test("an image can be pulled by its digest, but not by a mistyped or made-up digest")
    func digests() throws {
        let (simulation, bases) = try bases()
        let catalog = ImageCatalog(simulation, on: bases)
        func image(_ name: String) -> Image? { ImageReference(name).flatMap(catalog.image) }
        let shown = try #require(image("nginx:1.25.3")).digest
        let mistyped = String(shown.dropLast()) + (shown.hasSuffix("0") ? "1" : "0")
        let real = "sha256:7b3ccabffc97de872a30dfd234fd972a66d247c8cfc69b0550f276481852627c"
        #expect(image("nginx:1.27@" + shown)?.config.environment["NGINX_VERSION"] == "1.25.3")
        #expect(image("nginx@" + mistyped) == nil)
        #expect(image("busybox@" + shown) == nil)
        #expect(image("busybox@" + real)?.digest == real)
        for pattern in ["0", "deadbeef", "0123456789abcdef"] {
            let digits = String(repeating: pattern, count: 64 / pattern.count)
            #expect(image("nginx@sha256:" + digits) == nil)
        }
    }

    @Test("docs/reference/images.md lists the images of the catalog")
    func page() throws {
        let file = URL(fileURLWithPath: #filePath).appendingPathComponent(
            "../../../docs/reference/images.md"
        )
        .standardized
        let text = try String(contentsOf: file, encoding: .utf8)
        let rows = try ImageCatalog.names.map { name in
            let row = try ImageCatalog.row(name)
            let tags = (row.tags.versions + row.tags.variants.map { "-" + $0 }).joined(
                separator: " ")
            return
                "| `\(name)` | \(row.fields.text("is")) | \(row.fields.text("ports")) | \(row.fields.text("wants")) | `\(tags)` |\n"
        }
        let head =
            "| image | what it is here | ports | wants | tags and variants |\n| --- | --- | --- | --- | --- |\n"
        let expected = text.components(separatedBy: head)[0] + head + rows.joined()
        if ProcessInfo.processInfo.environment["REWRITE"] != nil {
            try expected.write(to: file, atomically: true, encoding: .utf8)
        }
        let isCurrent = text == expected
        #expect(isCurrent, "run this test with REWRITE=1")
    }
}
