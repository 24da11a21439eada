import Foundation

/// What the kernel reports about a process. Each property reads it again, and is 0 or false if the process has ended.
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

    /// Whether a thread is left that SIGSTOP has not stopped yet.
    package var hasRunningThread: Bool {
        threads.contains { ["R", "S", "D"].contains(status("task/\($0)/stat").first) }
    }

    /// The time that it has computed, in its own code and in the kernel.
    package var processorSeconds: Double {
        // These are the fields 14 and 15.
        let ticks = status("stat").dropFirst(11).prefix(2).compactMap { Int($0) }.reduce(0, +)
        return Double(ticks) / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    /// The size of its address space.
    package var addressSpaceBytes: Int { bytes(inColumn: 0) }

    /// The part of its address space that is in memory now.
    package var residentBytes: Int { bytes(inColumn: 1) }

    /// Its memory that no file backs, such as the heap.
    package var anonymousBytes: Int { sum("Anonymous") }

    /// The same, but a page that several forked processes share is divided among them.
    package var anonymousShareBytes: Int { sum("Pss_Anon") }

    private var threads: [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: folder + "/task")) ?? []
    }

    /// The fields of a `stat` file from the third on. The second is a name, which may have blanks.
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

    /// The kernel gives each of these files, which are shorter than a page, in one read.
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
