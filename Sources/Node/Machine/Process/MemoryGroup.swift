package import Simulation

/// Tracks the memory use of all processes of a container, like a memory cgroup.
///
/// Actual memory use is not measured. Memory-intensive programs declare their use with `Process.allocate`. Files that
/// the container has written to a tmpfs also count, including files from before a restart.
///
/// If the pod has a pod-level limit, its containers share that limit. When the limit is reached, the container that
/// holds the most memory is killed, even if another container made the allocation.
package final class MemoryGroup: Sendable {
    /// The limit of a pod's cgroup, and the containers that share the limit.
    package struct Pod: Sendable {
        /// The limit in bytes.
        let limit: Int
        let containers: [SimulatedMachine]

        package init(limit: Int, containers: [SimulatedMachine]) {
            self.limit = limit
            self.containers = containers
        }

        /// The memory that is left below the limit, in bytes.
        fileprivate var room: Int {
            containers.reduce(limit) { $0 - ($1.memory?.used(in: $1.files) ?? 0) }
        }
    }

    private struct State {
        /// The number of allocated bytes for each PID.
        var held: [Int: Int] = [:]
        var hasRunOut = false
    }
    /// The container's name in its pod.
    let container: String
    /// Returns the container's limit in bytes.
    private let limit: @Sendable () -> Int
    private let pod: @Sendable () -> Pod?
    private let state: Confined<State>

    /// `limit` and `pod` are called at each use, because a resize changes their results. `pod` returns nil if there is
    /// no pod-level limit.
    package init(
        _ simulation: Simulation, container: String, limit: @escaping @Sendable () -> Int,
        pod: @escaping @Sendable () -> Pod? = { nil }
    ) {
        self.pod = pod
        self.container = container
        self.limit = limit
        state = Confined(simulation, State())
    }

    /// Whether the limit was exceeded, causing an OOM kill.
    package var hasRunOut: Bool { state.value.hasRunOut }

    /// The number of bytes that the processes have allocated.
    package var held: Int { state.value.held.values.reduce(0, +) }

    /// Allocates `bytes` for a process. Returns false if that exceeds the limit.
    fileprivate func hold(_ bytes: Int, for process: Int, in root: FileSystem) -> Bool {
        guard makeRoom(for: bytes, in: root) else { return false }
        state.value.held[process, default: 0] += bytes
        return true
    }

    /// Returns false if the container's tmpfs files in `root` leave no memory for processes.
    func holdFiles(in root: FileSystem) -> Bool { makeRoom(for: 1, in: root) }

    /// Makes room for `bytes`. Returns false if this container must be killed.
    private func makeRoom(for bytes: Int, in root: FileSystem) -> Bool {
        if bytes <= limit() - used(in: root), makeRoomInPod(for: bytes) { return true }
        state.value.hasRunOut = true
        return false
    }

    /// Kills larger containers of the pod until `bytes` fit. Returns false if this container is the largest.
    private func makeRoomInPod(for bytes: Int) -> Bool {
        guard bytes > 0, let pod = pod() else { return true }
        while bytes > pod.room {
            let largest = pod.containers.max { $0.memory?.held ?? 0 < $1.memory?.held ?? 0 }
            // Add the free memory to this container's usage, because the container would use it up before any OOM kill.
            guard let largest, let victim = largest.memory, victim.held > held + max(pod.room, 0)
            else { return false }
            victim.state.value = State(hasRunOut: true)
            largest.processes.killAll(in: victim)
        }
        return true
    }

    /// The bytes that the container's processes and tmpfs files use.
    private func used(in root: FileSystem) -> Int { held + root.chargedBytes(of: container) }

    fileprivate func release(_ process: Int) { state.value.held[process] = nil }
}

extension Process {
    /// Allocates memory, which is held until the process ends.
    ///
    /// - Throws: If the allocation exceeds the container's limit. All processes of the container are then killed.
    package func allocate(_ bytes: Int) throws(CancellationError) {
        guard let memory = machine.memory, !memory.hold(bytes, for: id, in: files) else { return }
        machine.processes.killAll(of: machine)
        throw CancellationError()
    }

    /// Allocates memory and frees it at once, so that no statistics show it.
    ///
    /// - Throws: The same error as `allocate`.
    package func peak(at bytes: Int) throws(CancellationError) {
        try allocate(bytes)
        try allocate(-bytes)
    }

    func releaseMemory() { machine.memory?.release(id) }
}
