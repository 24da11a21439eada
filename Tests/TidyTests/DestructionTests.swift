import Foundation
import TestSupport
import Testing

/// `FileKeeper` can guarantee that a user's files are kept only if no other code changes such files.
@Suite("Who may remove or replace a real file", .contained)
struct DestructionTests {
    private static let calls =
        #"(?<![\w.]|func |case )(unlink|unlinkat|rename|renameat|rmdir|truncate|ftruncate)\("#
        + #"|\.(removeItem|moveItem|replaceItem|createFile)\w*\(|\bO_TRUNC\b"#
        + #"|write\(\s*toFile:|write\(\s*to: (URL|url|file)\b"#
        + #"|ThisComputer\.current\.(write|remove|move)\("#

    /// Files that change only what Kubarium itself has made.
    private static let exceptions = [
        "Workbench/Gateway/PrivateFile.swift": "the lock beside a kubeconfig",
        "Development/RealEtcd/TemporaryFolder.swift": "a temporary folder",
        "Development/kubarium-dev/CommandBenchmarks.swift": "a temporary folder",
        "Development/kubarium-dev/CommandBenchmarks+Judging.swift": "a temporary folder",
        "Development/kubarium-dev/CommandBenchmarks+WhatIf.swift": "a temporary folder",
        "ControlPlane/Etcd/Disk/CommitMark.swift": "a database's mark",
        "ControlPlane/Etcd/Disk/DataDirectory.swift": "a database's own files",
    ]

    @Test("only UserFiles, its Linux side and the listed exceptions remove or replace real files")
    func onlyTheKeeper() throws {
        let calls = try NSRegularExpression(pattern: Self.calls)
        let found = try TidyTests.sources().filter { source in
            // A file that imports no system module cannot make system calls.
            let text = source.lines.joined(separator: "\n")
            guard
                text.range(of: "import (Foundation|Glibc|UserFiles)", options: .regularExpression)
                    != nil
            else { return false }
            let code = source.lines.map(TidyTests.code).joined(separator: "\n")
            return calls.firstMatch(in: code, range: NSRange(0..<code.utf16.count)) != nil
        }
        let others = found.map { String($0.path.dropFirst("Sources/".count)) }
            .filter { !$0.hasPrefix("Machinery/UserFiles/") && !$0.hasPrefix("World/Linux/") }
        #expect(Set(others) == Set(Self.exceptions.keys))
    }
}
