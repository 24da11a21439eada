/// Limits on files, and the simulated time that work takes.
enum Defaults {
    /// Unit: bytes; PATH_MAX without the final zero byte. Source: Linux limits.h.
    static let pathLengthMax = 4095
    /// Unit: bytes of output that a blocked connection holds before the command must wait.
    static let sendBufferBytes = 65_536
    /// How many symbolic links a path may lead through. Source: Linux path_resolution(7).
    static let linkDepthMax = 40
    /// Unit: bytes; the largest file. A write beyond this size fails as on a full disk.
    static let fileSizeMaxBytes = 64 << 20
    /// Unit: bytes of the files of all machines and containers together.
    static let allFilesMaxBytes = 512 << 20
    /// The largest file that may use `smallFilesReserveBytes`.
    static let smallFileBytes = 64 << 10
    /// Extra space for small files, so that the cluster's own programs keep working on a full disk.
    static let smallFilesReserveBytes = 64 << 20
    /// Unit: bytes that a process reads or writes before the clock advances by `workSlice`.
    static let workSliceBytes = 64 << 10
    /// The time for `workSliceBytes`: about 200 MB per second, like a pipe on a small machine.
    static let workSlice: Duration = .microseconds(320)
    /// Unit: bytes. One step of sed or awk takes as long as moving this many bytes.
    static let stepBytes = 16
    /// The CPU use of an idle container.
    static let restingCPUs = 0.0005
    /// The smallest share that a computing process gets. Unit: CPUs.
    static let leastCPUs = 0.001
    /// The load from which a process counts as running and competes with other containers. Unit:
    /// CPUs.
    static let noticedCPUs = 0.01
    /// The period within which a container may use its whole share in one burst. Source: CFS, `cpu.cfs_period_us`.
    static let quotaPeriod: Duration = .milliseconds(100)

    /// How many changes may wait for the first use of a file system; each restart of a container adds two.
    static let postponedChangesMax = 64

    /// The first PID of a host's services and containers.
    static let firstSystemProcess = 20_001
    /// Unit: lines that a host's journal keeps.
    static let journalLines = 4000
    /// Unit: bytes of one line of the journal. Source: journald.conf(5) `LineMax`.
    static let journalLineBytes = 48 << 10
    /// How long a service may take to stop before it is killed. Source: systemd `DefaultTimeoutStopSec`.
    static let serviceStopLimit: Duration = .seconds(90)
}
