import Foundation
import TestSupport
import Testing

/// The *core* is all that a lab session imports. It reaches its computer only through the protocol `Computer`,
/// so that it can be compiled for a platform without processes and files.
@Suite("The core's imports", .contained)
struct CoreTests {
    private static let roots = ["Interaction", "Migration"]

    /// What the core may import from outside the package's Swift modules.
    private static let libraries: Set = [
        "CMarkGFM", "CSQLite", "CStandard", "CZlib", "Crypto", "CryptoExtras",
        "FoundationEssentials",
        "HeapModule", "SwiftASN1", "Synchronization", "X509",
    ]

    /// The files that use threads, and so depend on the platform.
    private static let exceptions = Set(
        ["Locked", "SimulationExecutor", "ThreadIdentity"].map {
            "Sources/Machinery/Simulation/\($0).swift"
        })

    private func imports(of source: TidyTests.Source) -> [String] {
        // Read only the top of the file, so that an `import` in a simulated Python program is not matched.
        source.lines.prefix(40).compactMap { line in
            let words = TidyTests.code(line).split(separator: " ")
            guard words.prefix(3).contains("import") else { return nil }
            return words.last?.split(separator: ".").first.map(String.init)
        }
    }

    private func coreSources() throws -> [TidyTests.Source] {
        let modules = Dictionary(grouping: try TidyTests.sources()) {
            String($0.path.split(separator: "/")[2])
        }
        var core: Set<String> = []
        var next = Self.roots
        while let module = next.popLast() {
            guard core.insert(module).inserted else { continue }
            next += try #require(modules[module]).flatMap(imports).filter { modules[$0] != nil }
        }
        #expect(core.isSuperset(of: ["Etcd", "UserFiles"]))
        #expect(core.intersection(["Forking", "Linux", "Platform"]) == [])
        return core.sorted().flatMap { modules[$0] ?? [] }
    }

    @Test("the core imports no system module, and accesses files only through Computer")
    func portable() throws {
        let sources = try coreSources()
        let allowed = Self.libraries.union(sources.map { String($0.path.split(separator: "/")[2]) })
        for source in sources where !Self.exceptions.contains(source.path) {
            let imports = imports(of: source)
            #expect(imports.filter { !allowed.contains($0) } == [], "\(source.path)")
            // FoundationEssentials has file access of its own.
            guard imports.contains("FoundationEssentials") else { continue }
            let access = /\bFileManager\b|\bURL\(file|\b(Data|String)\(contentsOf|\(toFile:/
            #expect(
                source.lines.filter { TidyTests.code($0).contains(access) } == [], "\(source.path)")
        }
    }
}
