import Machine
import Simulation

/// Endless streams, which courses use to generate load. If the data has no effect, the program only appears busy and
/// computes nothing: it *spins* (`Work`).
///
/// ```
/// yes > /dev/null                  the writer spins
/// cat /dev/urandom | md5sum        the reader spins, and the writer waits at the full pipe
/// ```
extension Call {
    /// Runs `write`. If `isEndless` and `sink` discards its input, the process spins instead.
    func writeOrSpin(into sink: any ByteSink, isEndless: Bool, _ write: () async throws -> Void)
        async throws
    {
        guard isEndless else { return try await write() }
        if sink.discards { try await process.work.spinForever() }
        sink.countEndless(writers: 1)
        defer { sink.countEndless(writers: -1) }
        try await write()
    }

    /// Reads a whole file for a program such as `wc`, which prints only after its input has ended.
    ///
    /// A pipe is first read up to the memory limit, so that `timeout 1 yes | wc -l` has a result.
    func contentOrSpin(_ path: String) async throws -> [UInt8] {
        let source = try open(path)
        if !(source is EndlessSource), let all = try await source.allThatFits() { return all }
        if source.isEndless {
            try await flush()
            try await process.work.spinAsBusyLoop(until: source.waitWhileEndless)
        }
        throw AppletFailure.outOfMemory()
    }
}
