import Foundation
import TestSupport
import Testing

/// Checks the style rules that can be automated: that nothing breaks determinism, and that the sources
/// match what the docs say about them.
@Suite("Tidy", .contained)
struct TidyTests {
    static let root = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

    struct Source {
        var path: String
        var lines: [String]

        var isWorkbench: Bool {
            [
                "World", "Teaching", "Workbench", "Development/Benchmarks", "Development/RealEtcd",
                "Development/kubarium-dev",
            ].contains { path.hasPrefix("Sources/\($0)/") }
        }
        var isSimulation: Bool { path.hasPrefix("Sources/Machinery/Simulation/") }
    }

    static func sources() throws -> [Source] {
        let base = root.appendingPathComponent("Sources")
        let files = FileManager.default.enumerator(at: base, includingPropertiesForKeys: nil)
        var sources: [Source] = []
        for case let url as URL in try #require(files) where url.pathExtension == "swift" {
            let text = try String(contentsOf: url, encoding: .utf8)
            let path = url.path.dropFirst(root.path.count + 1)
            sources.append(
                Source(path: String(path), lines: text.components(separatedBy: "\n")))
        }
        return sources.sorted { $0.path < $1.path }
    }

    /// The code of a line, without its comment.
    static func code(_ line: String) -> Substring {
        if line.drop(while: { $0 == " " }).hasPrefix("//") { return "" }
        return line.range(of: " // ").map { line[..<$0.lowerBound] } ?? line[...]
    }

    static let banned: [(pattern: String, why: String)] = [
        (#"\bTask\s*\{"#, "leaves the executor; use simulation.spawn"),
        (#"\bTask\.detached\b"#, "leaves the executor; use simulation.spawn"),
        (#"\bTask\.sleep\b"#, "sleeps on the wall clock; use simulation.sleep"),
        (#"\b(ContinuousClock|SuspendingClock)\b"#, "reads the wall clock"),
        (#"\bDate(\(\)|\.now\b|\(timeIntervalSinceNow)"#, "reads the wall clock"),
        (#"\bUUID\(\)"#, "is not seeded; use a RandomStream"),
        (#"\.(randomElement|shuffled)\(\)"#, "is not seeded; use a RandomStream"),
        (#"\.random\(in: [^,)]*\)"#, "is not seeded; use a RandomStream"),
        (#"\bSystemRandomNumberGenerator\b"#, "is not seeded; use a RandomStream"),
        (#"@unchecked Sendable"#, "hides a data race; use Confined"),
        (#"nonisolated\(unsafe\)"#, "hides a data race; use Confined"),
        (#"\b(NSLock|Mutex|DispatchQueue|pthread_mutex)\b"#, "locks; one thread needs none"),
        (#"\btry!|\bfatalError\("#, "crashes; throw, or state a precondition"),
    ]

    @Test("nothing in a component breaks determinism")
    func determinism() throws {
        var findings: [String] = []
        // Search each file once for all patterns, so that most files need no line-by-line search.
        let any = try NSRegularExpression(
            pattern: Self.banned.map(\.pattern).joined(separator: "|"))
        for source in try Self.sources() where !source.isWorkbench && !source.isSimulation {
            let text = source.lines.map(Self.code).joined(separator: "\n")
            guard any.firstMatch(in: text, range: NSRange(0..<text.utf16.count)) != nil else {
                continue
            }
            for (index, line) in source.lines.enumerated() {
                let code = Self.code(line)
                for (pattern, why) in Self.banned
                where code.range(of: pattern, options: .regularExpression) != nil {
                    findings.append("\(source.path):\(index + 1): \(why): \(line)")
                }
            }
        }
        #expect(findings.isEmpty, "\(findings.joined(separator: "\n"))")
    }

    @Test("only the modules with sockets use Mutex; the others run in forked copies and use Locked")
    func locksAfterFork() throws {
        // A process with sockets has several threads, and is never forked.
        let modules = ["Classroom", "EtcdGRPC", "Gateway", "RealKubernetes"]
        for source in try Self.sources()
        where !modules.contains(where: { source.path.hasPrefix("Sources/Workbench/\($0)/") }) {
            #expect(!source.lines.contains { Self.code($0).contains("Mutex") }, "\(source.path)")
        }
    }

    @Test("every suite has the trait that shuts its simulations down")
    func containedSuites() throws {
        let tests = Self.root.appendingPathComponent("Tests").path
        for path in try FileManager.default.subpathsOfDirectory(atPath: tests)
        where path.hasSuffix(".swift") {
            let text = try String(contentsOfFile: "\(tests)/\(path)", encoding: .utf8)
            // The attributes in front of a type are those of its suite.
            let suites = text.components(separatedBy: "\n@Suite").dropFirst()
            #expect(suites.allSatisfy { $0.prefix { $0 != "{" }.contains(".contained") }, "\(path)")
            let isExtension = text.contains("\nextension ")
            #expect(!text.contains("    @Test") || !suites.isEmpty || isExtension, "\(path)")
        }
    }

    @Test("Chinese messages have full-width punctuation")
    func punctuation() throws {
        let lines = try Self.sources().flatMap(\.lines).filter { $0.utf8.contains { $0 >= 0xe4 } }
        #expect(lines.filter { Self.code($0).contains(/\p{Han}([,;:?]|\s\()/) } == [])
    }

    @Test("the determinism scan detects banned code, and ignores comments")
    func scanFinds() {
        for bad in [
            "Task { await x() }", "try await Task.sleep(for: x)", "let now = Date()",
            "Int.random(in: 0..<3)", "final class A: @unchecked Sendable {}",
        ] {
            #expect(
                Self.banned.contains {
                    bad.range(of: $0.pattern, options: .regularExpression) != nil
                },
                "\(bad)")
        }
        #expect(Self.code("    // Task { is bad }").isEmpty)
    }

    @Test("every component has a README of at most 60 lines")
    func readmes() throws {
        let folders = Set(try Self.sources().map { $0.path.split(separator: "/").prefix(3) })
        for folder in folders {
            let path = folder.joined(separator: "/") + "/README.md"
            let text = try String(
                contentsOf: Self.root.appendingPathComponent(path), encoding: .utf8)
            #expect(text.components(separatedBy: "\n").count <= 61, "\(path)")
            #expect(text.count > 80, "\(path) says nothing")
        }
    }

    @Test("fidelity.md lists every `Differs:` comment in the sources")
    func fidelity() throws {
        let page = Self.root.appendingPathComponent("docs/reference/fidelity.md")
        let text = try String(contentsOf: page, encoding: .utf8)
        let expected = try Self.differences() + Self.nodeCommands()
        let listed = text.components(separatedBy: "<!-- generated -->\n").last ?? ""
        if listed != expected, ProcessInfo.processInfo.environment["REWRITE"] == "1" {
            let head = text.components(separatedBy: "<!-- generated -->\n")[0]
            try (head + "<!-- generated -->\n" + expected)
                .write(to: page, atomically: true, encoding: .utf8)
        }
        #expect(listed == expected, "run: REWRITE=1 make test ONLY=Tidy")
    }

    /// Components in the order in which a learner meets them; the others follow by name.
    static let learnersOrder = [
        "Kubectl", "Session", "Userland", "Machine", "ContainerRuntime", "Kubelet", "NodeTools",
        "CNI", "ControllerManager", "Scheduler", "Proxy", "DNS", "PodNetwork", "Cluster", "Etcdctl",
        "Etcd", "Kinds", "APIServer",
    ]

    /// The programs that `MachineTests` runs on a node, and the commands that are refused there.
    static func nodeCommands() throws -> String {
        let file = root.appendingPathComponent("Tests/SessionTests/testdata/node-commands.txt")
        var programs: Set<String> = []
        var refused: [String] = []
        for line in try String(contentsOf: file, encoding: .utf8).split(separator: "\n").dropFirst()
        {
            let parts = line.split(separator: ": ", maxSplits: 1)
            if parts[0] == "supported" {
                programs.insert("`\(parts[1].prefix { $0 != " " })`")
            } else {
                refused.append("`\(parts[1])`")
            }
        }
        return "\n## Commands on a node\n\n"
            + "- **Programs include:** \(programs.sorted().joined(separator: ", ")).\n"
            + "- **Refused by name:** \(refused.joined(separator: ", ")).\n"
    }

    /// Every `Differs:` of the sources, by component.
    static func differences() throws -> String {
        var sections: [String: [String]] = [:]
        for source in try sources() {
            let component = source.path.split(separator: "/").prefix(3).last.map(String.init) ?? ""
            var index = 0
            while index < source.lines.count {
                defer { index += 1 }
                guard let start = source.lines[index].range(of: "/// Differs: ") else { continue }
                var text = String(source.lines[index][start.upperBound...])
                while index + 1 < source.lines.count {
                    let next = source.lines[index + 1].drop { $0 == " " }
                    guard next.hasPrefix("/// "), !next.hasPrefix("/// - "),
                        next.range(of: #"^/// [A-Z][a-z]+: "#, options: .regularExpression) == nil
                    else { break }
                    text += " " + next.dropFirst(4)
                    index += 1
                }
                let file = source.path.split(separator: "/").last?.dropLast(".swift".count) ?? ""
                sections[component, default: []].append("- `\(file)`: \(text)")
            }
        }
        func rank(_ name: String) -> Int { learnersOrder.firstIndex(of: name) ?? .max }
        return sections.sorted { (rank($0.key), $0.key) < (rank($1.key), $1.key) }.map {
            component, lines in
            "\n## \(component)\n\n" + lines.joined(separator: "\n") + "\n"
        }.joined()
    }
}
