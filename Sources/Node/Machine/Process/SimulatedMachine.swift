package import PodNetwork
package import Simulation

/// What processes share: one container, or the master host itself.
///
/// It has a root file system, a network namespace, a process table and the programs that its files
/// name: a file with the content `#!program NAME` runs the program NAME of `programs`.
package final class SimulatedMachine: Sendable {
    package let simulation: Simulation
    package let files: FileSystem
    package let network: NetworkNamespace
    package let hostname: String
    package let programs: ProgramCatalog
    package let processes: ProcessTable
    /// **Unit**: seconds east of UTC; containers run on UTC.
    package let secondsFromUTC: Int
    /// Who runs here: `root`, or the image's user.
    package let user: User
    /// Figures of the machine below: kernel release, CPUs, memory.
    package let hardware: Hardware
    package let privileges: Privileges
    /// Nil where nobody counts: on hosts.
    package let memory: MemoryGroup?

    /// What processes may do beside what their user may.
    package struct Privileges: Sendable, Hashable {
        /// They may change the machine as the host's root may.
        package var isPrivileged = false
        /// Programs that belong to others run as whoever starts them: `no_new_privs` of prctl(2).
        package var hasNoNewPrivileges = false
        /// A filter refuses rare calls to the kernel: seccomp(2).
        package var isFiltered = false

        package init() {}
    }

    package struct User: Sendable, Hashable {
        package var name: String
        package var id: Int
        package var groupID: Int
        package var groupName: String
        package var home: String
        /// Groups besides `groupID`, by their numbers.
        package var supplementalGroups: [Int] = []

        package init(name: String, id: Int, groupID: Int, groupName: String, home: String) {
            (self.name, self.id, self.groupID) = (name, id, groupID)
            (self.groupName, self.home) = (groupName, home)
        }

        package static let root = User(
            name: "root", id: 0, groupID: 0, groupName: "root", home: "/root")
    }

    package struct Hardware: Sendable {
        package var kernelRelease = "5.15.0-67-generic"
        package var cpus = 4
        /// **Unit**: bytes.
        package var memoryBytes = 8 << 30

        package init() {}
    }

    package init(
        simulation: Simulation, files: FileSystem, network: NetworkNamespace, hostname: String,
        programs: ProgramCatalog, secondsFromUTC: Int = 0, user: User = .root,
        hardware: Hardware = Hardware(), privileges: Privileges = Privileges(),
        processes: ProcessTable? = nil, memory: MemoryGroup? = nil
    ) {
        self.privileges = privileges
        (self.simulation, self.files, self.network) = (simulation, files, network)
        (self.hostname, self.programs, self.user) = (hostname, programs, user)
        (self.secondsFromUTC, self.hardware) = (secondsFromUTC, hardware)
        self.processes = processes ?? ProcessTable(simulation)
        self.memory = memory
    }
}
