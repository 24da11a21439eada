import Foundation
import Platform
import TestSupport
import Testing

@Suite("Platform", .contained)
struct PlatformTests {
    @Test("a program in a new session answers on its socket, and a send fails once it has ended")
    func child() throws {
        let ends = try #require(Sockets.pair())
        defer { close(ends.own) }
        let child = try #require(
            Spawn.inNewSession(
                ["/bin/sh", "-c", "read line <&9; echo $line $WORD >&9"],
                environment: ["WORD": "two"], passing: ends.other, as: 9))
        close(ends.other)
        #expect(getsid(child) == child)
        #expect(Sockets.send(Array("one\n".utf8), to: ends.own))
        let answer = try FileHandle(fileDescriptor: ends.own).readToEnd()
        waitpid(child, nil, 0)
        #expect(answer == Data("one two\n".utf8))
        #expect(!Sockets.send([0], to: ends.own))
    }

    @Test("a ProcessReport reflects whether its process is running, stopped or gone")
    func report() throws {
        let child = try #require(
            Spawn.inOwnGroup(["/bin/sleep", "600"], environment: [:], resetting: []))
        let report = ProcessReport(of: child)
        #expect(report.threadCount == 1 && report.hasRunningThread)
        kill(child, SIGSTOP)
        waitpid(child, nil, WUNTRACED)
        #expect(!report.hasRunningThread)
        kill(child, SIGKILL)
        waitpid(child, nil, 0)
        #expect(report.threadCount == 0 && report.residentBytes == 0)
    }

    @Test("a report's memory and processor time agree with other sources")
    func numbers() {
        while clock() < 100_000 {}
        let report = ProcessReport.own
        #expect((0.05...Double(clock()) / 1e6 + 0.05).contains(report.processorSeconds))
        #expect(report.anonymousBytes > 1 << 20 && report.anonymousShareBytes > 1 << 20)
        #expect(report.anonymousBytes < report.residentBytes)
        #expect(report.residentBytes < report.addressSpaceBytes)
    }
}
