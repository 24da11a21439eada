import Foundation
import TestSupport
import Testing

/// Calls that are specific to Linux or glibc belong in the module `Platform`.
@Suite("Calls of Linux and glibc", .contained)
struct PlatformCallTests {
    private static let calls = [
        #"^import Glibc|\bGlibc\.|"/proc/|"/dev/pt(mx|s)"#,
        #"\b(st_[acm]tim|SOCK_[A-Z]+|MSG_NOSIGNAL|O_PATH|O_TMPFILE|__sigaction_handler)\b"#,
        #"(?<![\w.]|func )(fork|prctl|ioctl|[gs]etrlimit|sigtimedwait|fdatasync|mallopt|madvise)\("#,
        #"\b(posix_spawn|epoll_|inotify_|memfd_|sched_[gs]etaffinity|pipe2|accept4|renameat2)"#,
    ].joined(separator: "|")

    @Test("only Platform makes Linux-specific calls, and other modules import Glibc conditionally")
    func onlyPlatform() throws {
        let calls = try NSRegularExpression(pattern: Self.calls, options: .anchorsMatchLines)
        let found = try TidyTests.sources().filter { source in
            // In a file that imports no system module, a matching name belongs to a simulated call.
            let text = source.lines.joined(separator: "\n")
            guard text.range(of: "import (Foundation|Glibc)", options: .regularExpression) != nil
            else { return false }
            let code = source.lines.map(TidyTests.code).joined(separator: "\n")
            return calls.firstMatch(in: code, range: NSRange(0..<code.utf16.count)) != nil
        }.map(\.path)
        let folder = "Sources/World/Platform/"
        #expect(found.filter { !$0.hasPrefix(folder) } == [])
        #expect(found.contains(folder + "OwnProcess.swift"))
    }
}
