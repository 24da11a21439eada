package import PodNetwork
package import Simulation

/// The place where processes run: a container or a host.
///
/// It has a root file system, a network namespace, a process table and a catalog of programs: a
/// file with the content `#!program NAME` runs the program NAME of `programs`.
package final class SimulatedMachine: Sendable {
    package let simulation: Simulation
    package let files: FileSystem
    package let network: NetworkNamespace
    package let place: RunPlace
    package var hostname: String { place.hostname }
    package let programs: ProgramCatalog
    package let processes: ProcessTable
    /// The time zone in seconds east of UTC. Containers use UTC.
    package let secondsFromUTC: Int
    /// The user that processes run as: `root`, or the image's user.
    package let user: User
    /// The underlying host's kernel release, CPUs and memory.
    package let hardware: Hardware
    package let privileges: Privileges
    /// The credentials with which the machine's processes start.
    package let credentials: Credentials
    /// The most recent server action that was denied by the machine's security settings.
    package let denial: Confined<Denial?>
    /// The container's memory group; nil on hosts, where memory is not counted.
    package let memory: MemoryGroup?
    /// The container's CPU group; nil on hosts.
    package let cpu: CPUGroup?

    /// Security settings that apply to processes in addition to their user's permissions.
    package struct Privileges: Sendable, Hashable {
        /// Whether processes have the same rights on the machine as the host's root user.
        package var isPrivileged = false
        /// Whether setuid programs run as the caller instead of their owner. See `no_new_privs` in prctl(2).
        package var hasNoNewPrivileges = false
        /// Whether a seccomp(2) filter blocks uncommon system calls.
        package var isFiltered = false
        /// The capabilities that a container's `securityContext` adds to the runtime's defaults.
        package var addedCapabilities = [String]()
        /// The capabilities that a container's `securityContext` drops from the runtime's defaults.
        package var droppedCapabilities = [String]()
        /// Ports below this one need NET_BIND_SERVICE: `net.ipv4.ip_unprivileged_port_start`.
        package var firstUnprivilegedPort = 0
        /// The user namespace. Outside the host's namespace, even a privileged process has no rights on the host.
        package var userNamespace = UserNamespace.host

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
            self.name = name
            self.id = id
            self.groupID = groupID
            self.groupName = groupName
            self.home = home
        }

        /// The user as `ps` lists it: the name, or the UID if there is no name.
        var listedName: String { name.isEmpty ? String(id) : name }

        package static let root = User(
            name: "root", id: 0, groupID: 0, groupName: "root", home: "/root")
    }

    package struct Hardware: Sendable {
        package var kernelRelease = "5.15.0-67-generic"
        package var cpus = 4
        /// The amount of memory in bytes.
        package var memoryBytes = 8 << 30
        /// The machine's disk; nil if disk space is not counted.
        package var disk: HostDisk?

        package init() {}
    }

    package init(
        simulation: Simulation, files: FileSystem, network: NetworkNamespace, hostname: String,
        programs: ProgramCatalog, secondsFromUTC: Int = 0, user: User = .root,
        hardware: Hardware = Hardware(), privileges: Privileges = Privileges(),
        processes: ProcessTable? = nil, memory: MemoryGroup? = nil, cpu: CPUGroup? = nil,
        container: RunPlace.Container? = nil
    ) {
        self.privileges = privileges
        credentials = Credentials(user, privileges)
        denial = Confined(simulation, nil)
        self.simulation = simulation
        self.files = files
        self.network = network
        place = RunPlace(hostname: hostname, container: container)
        self.programs = programs
        self.user = user
        self.secondsFromUTC = secondsFromUTC
        self.hardware = hardware
        self.processes = processes ?? ProcessTable(simulation)
        self.memory = memory
        self.cpu = cpu
        if files.processView?.table == nil {
            files.processView = FileSystem.ProcessView(
                table: self.processes, credentials: credentials, memory: memory)
        }
    }

    /// A copy of the machine with other programs, another network namespace or another mount
    /// namespace.
    package func with(
        programs: ProgramCatalog? = nil, network: NetworkNamespace? = nil, files: FileSystem? = nil
    ) -> SimulatedMachine {
        SimulatedMachine(
            simulation: simulation, files: files ?? self.files, network: network ?? self.network,
            hostname: hostname,
            programs: programs ?? self.programs, secondsFromUTC: secondsFromUTC, user: user,
            hardware: hardware,
            privileges: privileges, processes: processes, memory: memory, cpu: cpu,
            container: place.container)
    }

    /// Whether the machine is a container, not a host.
    package var isContainer: Bool { memory != nil }
}
