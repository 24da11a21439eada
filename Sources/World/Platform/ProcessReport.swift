import Foundation

/// The kernel's report about a process. Each property reads fresh data, and is 0 or false if the process has ended.
///
/// Source: proc_pid_stat(5), proc_pid_statm(5), proc_pid_smaps(5).
package struct ProcessReport {
    private let folder: String

    /// The report about the process with this id.
    package init(of process: Int32) { folder = "/proc/\(process)" }

    private init(folder: String) { self.folder = folder }

    /// The report about the calling process.
    package static var own: ProcessReport { ProcessReport(folder: "/proc/self") }

    /// How many threads it has.
    package var threadCount: Int { threads.count }

    /// Whether at least one thread is still running, as opposed to stopped by SIGSTOP.
    package var hasRunningThread: Bool {
        threads.contains { ["R", "S", "D"].contains(status("task/\($0)/stat").first) }
    }

    /// The processor time that the process has used, in user mode and in the kernel.
    package var processorSeconds: Double {
        // The user time and the kernel time are fields 14 and 15.
        let ticks = status("stat").dropFirst(11).prefix(2).compactMap { Int($0) }.reduce(0, +)
        return Double(ticks) / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    /// The size of its address space.
    package var addressSpaceBytes: Int { bytes(inColumn: 0) }

    /// The part of its address space that is in memory now.
    package var residentBytes: Int { bytes(inColumn: 1) }

    /// The process's memory that is not backed by a file, such as the heap.
    package var anonymousBytes: Int { sum("Anonymous") }

    /// Like `anonymousBytes`, but each page that forked processes share is split evenly among those processes.
    package var anonymousShareBytes: Int { sum("Pss_Anon") }

    private var threads: [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: folder + "/task")) ?? []
    }

    /// Returns the fields of a `stat` file, starting at field 3. Field 2 is a name, which may contain spaces.
    private func status(_ file: String) -> [Substring] {
        text(file).split(separator: ")").last?.split(separator: " ") ?? []
    }

    private func bytes(inColumn column: Int) -> Int {
        let pages = text("statm").split(separator: " ").dropFirst(column).first.flatMap { Int($0) }
        return (pages ?? 0) * Int(getpagesize())
    }

    private func sum(_ name: String) -> Int {
        let line = text("smaps_rollup").split(separator: "\n").first { $0.hasPrefix(name + ":") }
        let kibibytes = line.flatMap { Int($0.filter(\.isNumber)) } ?? 0
        return kibibytes << 10
    }

    /// Reads `file` with a single read, which is enough because each of these files is shorter than a page.
    private func text(_ file: String) -> String {
        let descriptor = open("\(folder)/\(file)", O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return "" }
        defer { close(descriptor) }
        let bytes = [UInt8](unsafeUninitializedCapacity: 4096) { buffer, count in
            count = max(0, read(descriptor, buffer.baseAddress, buffer.count))
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
