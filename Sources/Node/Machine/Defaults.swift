/// Limits on files, and the simulated time that work takes.
enum Defaults {
    /// The maximum length of a path in bytes: PATH_MAX without the final zero byte. Source: Linux limits.h.
    static let pathLengthMax = 4095
    /// How many bytes of output a blocked connection buffers before the command must wait.
    static let sendBufferBytes = 65_536
    /// How many symbolic links a path may lead through. Source: Linux path_resolution(7).
    static let linkDepthMax = 40
    /// The maximum size of a file in bytes. A write beyond this size fails as on a full disk.
    static let fileSizeMaxBytes = 64 << 20
    /// The maximum total size in bytes of the files on all machines and containers.
    static let allFilesMaxBytes = 512 << 20
    /// The largest file that may use `smallFilesReserveBytes`.
    static let smallFileBytes = 64 << 10
    /// Extra space for small files, so that the cluster's own programs keep working on a full disk.
    static let smallFilesReserveBytes = 64 << 20
    /// How many bytes a process reads or writes before the clock advances by `workSlice`.
    static let workSliceBytes = 64 << 10
    /// The time to move `workSliceBytes`: about 200 MB per second, like a pipe on a small machine.
    static let workSlice: Duration = .microseconds(320)
    /// One step of sed or awk takes as long as moving this many bytes.
    static let stepBytes = 16
    /// The CPU use of an idle container.
    static let restingCPUs = 0.0005
    /// The smallest CPU share that a busy process gets, in CPUs.
    static let leastCPUs = 0.001
    /// A process that uses at least this many CPUs is considered running, and competes with other containers.
    static let noticedCPUs = 0.01
    /// The period within which a container may use its whole share in one burst. Source: CFS, `cpu.cfs_period_us`.
    static let quotaPeriod: Duration = .milliseconds(100)

    /// How many changes a file system can postpone until its first use. Each container restart adds two changes.
    static let postponedChangesMax = 64

    /// The first PID of a host's services and containers.
    static let firstSystemProcess = 20_001
    /// The number of lines that a host's journal keeps.
    static let journalLines = 4000
    /// The maximum length of a journal line in bytes. Source: journald.conf(5) `LineMax`.
    static let journalLineBytes = 48 << 10
    /// How long a service may take to stop before it is killed. Source: systemd `DefaultTimeoutStopSec`.
    static let serviceStopLimit: Duration = .seconds(90)
}
