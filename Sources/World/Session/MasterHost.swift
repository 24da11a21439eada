import Diagnosis
import Cluster
import Machine
import Simulation
import Userland

/// Sets up the master for logins: its programs, their executable files and the shell's settings.
struct MasterHost {
    let cluster: Cluster
    let control: SessionControl
    let faults: any EtcdFaults
    let downloads: SessionDownloads
    let programs: LearnerPrograms
    let hunter: Hunter
    let clientFaults: ClientFaults

    static let environment: Environment = [
        "HOME": "/root", "LANG": "en_US.UTF-8", "LOGNAME": "root", "SHELL": "/bin/bash",
        "TERM": "xterm-256color", "USER": "root",
        "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/root/bin",
    ]

    /// The shell profile. As in the labs, the prompt ends in a dollar sign even for root.
    static let profile = #"PS1='[\u@\h \W]$ '"# + "\nalias quit=exit k=kubectl ll='ls -l'\n"

    /// The `.bashrc` of the default cluster's master, with etcdctl set up.
    private var bashrc: String {
        EtcdctlProgram.presets(cluster.topology).map { "export \($0)=\($1)\n" }.joined()
    }

    /// The machine, with `extra` programs besides the host's own.
    func machine(with extra: [String: any Program]) throws(ClusterError) -> SimulatedMachine {
        var catalog = cluster.terminalMachine.machine.programs
        var own: [String: any Program] = [
            "kubectl": KubectlProgram(cluster: cluster),
            "etcdctl": EtcdctlProgram(cluster: cluster),
            "etcdutl": EtcdutlProgram(cluster.topology),
            "vi": ViProgram(), "vim": ViProgram(), "nano": ViProgram(), "edit": ViProgram(),
            "clock": ClockProgram(control: control),
            "terminal": TerminalProgram(control: control),
            "trace": TraceProgram(cluster: cluster, control: control),
            "why": WhyProgram(reader: ClusterReader(cluster), control: control),
            "draw": DrawProgram(reader: ClusterReader(cluster), control: control),
            "traffic": TrafficProgram(reader: ClusterReader(cluster), control: control),
            "controller": ControllerWord(cluster: cluster, programs: programs, control: control),
            "power": PowerProgram(cluster: cluster, control: control),
            "addons": AddOnsProgram(topology: cluster.topology, control: control),
            "step": StepProgram(control: control),
            "race": RaceProgram(cluster: cluster, control: control, hunter: hunter),
            "disturb": DisturbProgram(
                cluster: cluster, clientFaults: clientFaults, control: control),
        ]
        if cluster.topology.profile?.hasMinikube == true {
            own["minikube"] = MinikubeProgram(cluster: cluster, control: control)
        }
        // Register the programs from etcd's release archives. They can run after a user has unpacked an archive.
        for version in EtcdRelease.versions {
            catalog["etcdctl-\(version)"] = EtcdctlProgram(cluster: cluster, version: version)
            catalog.declare(.looks, ["etcdctl-\(version)"])
            catalog["etcdutl-\(version)"] = EtcdutlProgram(cluster.topology)
            catalog["etcd-\(version)"] = UnsupportedProgram(name: "etcd")
        }
        let words = FaultPrograms.programs(
            faults, secondsFromUTC: cluster.topology.hostSecondsFromUTC, control: control)
        own.merge(words) { _, new in new }
        own.merge(extra) { _, new in new }
        for (name, program) in own.sorted(by: { $0.key < $1.key }) { catalog[name] = program }
        DownloadingProgram.wrapPrograms(in: &catalog, for: downloads)
        let login = RemoteLogin(cluster: cluster, programs: own.keys.sorted() + ["scp"])
        catalog["ssh"] = SSHProgram(login: login)
        catalog["scp"] = SCPProgram(login: login)
        catalog.declare(.looks, ["draw", "etcdctl", "timeline", "trace", "traffic", "why"])
        catalog.declare(.looks, ["race --list", "step --list"])
        catalog.declare(.launches, ["ssh"])
        // These commands change nothing in the cluster, but `undo` still reverts them.
        catalog.declare(.waits, ["clock", "terminal"])
        if cluster.real != nil { SimulatedOnly.replacePrograms(in: &catalog, control: control) }
        let node = cluster.terminalMachine
        do throws(FileError) {
            // Prepare all hosts now. Files added later would be stored in a data folder, and would survive an upgrade.
            for host in cluster.keepsDisks ? cluster.machines : [node] { try login.prepare(host) }
            try node.files.put("/root/.bashrc", bashrc)
        } catch { throw ClusterError("cannot lay out the master's programs: \(error.text)") }
        return node.machine.with(programs: catalog)
    }
}
