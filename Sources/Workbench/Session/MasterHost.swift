import Cluster
import Machine
import Simulation
import Userland

/// The master as a machine that people log in to: its programs and the files that name them.
struct MasterHost {
    let cluster: Cluster
    let control: SessionControl
    let editor: SessionEditor
    let faults: any EtcdFaults

    /// What a login shell starts with.
    static let environment: Environment = [
        "HOME": "/root", "LANG": "en_US.UTF-8", "LOGNAME": "root", "SHELL": "/bin/bash",
        "TERM": "xterm-256color", "USER": "root",
        "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/root/bin",
    ]

    /// The prompt in the labs has a dollar sign even for root.
    private static let profile = #"PS1='[\u@\h \W]$ '"# + "\nalias quit=exit\n"

    /// The `.bashrc` of the default cluster's master, with etcdctl set up.
    private var bashrc: String {
        """
        export ETCDCTL_ENDPOINTS=\(cluster.topology.etcdURLs.joined(separator: ","))
        export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
        export ETCDCTL_CERT=/etc/kubernetes/pki/etcd/healthcheck-client.crt
        export ETCDCTL_KEY=/etc/kubernetes/pki/etcd/healthcheck-client.key
        export ETCDCTL_API=3

        """
    }

    /// The machine, with `extra` programs besides the host's own.
    func machine(with extra: [String: any Program]) throws(ClusterError) -> SimulatedMachine {
        var catalog = StandardPrograms.catalog
        var own: [String: any Program] = [
            "kubectl": KubectlProgram(cluster: cluster),
            "etcdctl": EtcdctlProgram(cluster: cluster), "vi": EditorProgram(editor: editor),
            "vim": EditorProgram(editor: editor), "nano": EditorProgram(editor: editor),
            "edit": EditorProgram(editor: editor), "clock": ClockProgram(control: control),
            "terminal": TerminalProgram(control: control),
            "trace": TraceProgram(cluster: cluster), "why": WhyProgram(),
            "step": StepProgram(control: control),
        ]
        // What etcd's archives hold; there once somebody has unpacked them.
        for version in EtcdRelease.versions {
            catalog["etcdctl-\(version)"] = EtcdctlProgram(cluster: cluster, version: version)
            catalog["etcdutl-\(version)"] = EtcdutlProgram()
            catalog["etcd-\(version)"] = UnsupportedProgram(name: "etcd")
        }
        let words = FaultPrograms.programs(
            faults, secondsFromUTC: cluster.topology.hostSecondsFromUTC)
        own.merge(words) { _, new in new }
        own.merge(extra) { _, new in new }
        for (name, program) in own.sorted(by: { $0.key < $1.key }) { catalog[name] = program }
        let node = cluster.controlPlane
        do throws(FileError) {
            try layOut(own.keys.sorted(), in: node.files)
        } catch { throw ClusterError("cannot lay out the master's programs: \(error.text)") }
        return SimulatedMachine(
            simulation: cluster.simulation, files: node.files, network: node.network,
            hostname: cluster.topology.controlPlane.name, programs: catalog,
            secondsFromUTC: cluster.topology.hostSecondsFromUTC)
    }

    private func layOut(_ own: [String], in files: FileSystem) throws(FileError) {
        for folder in ["/bin", "/usr/bin", "/usr/local/bin", "/root", "/etc"] {
            try files.makeDirectory(folder, withParents: true)
        }
        for name in StandardPrograms.hostNames {
            try put(name, in: "/bin", files)
            try put(name, in: "/usr/bin", files)
        }
        for name in own { try put(name, in: "/usr/local/bin", files) }
        try files.write("/etc/profile", Array(Self.profile.utf8))
        try files.write("/root/.bashrc", Array(bashrc.utf8))
    }

    private func put(_ name: String, in folder: String, _ files: FileSystem) throws(FileError) {
        try files.write("\(folder)/\(name)", Array("#!program \(name)\n".utf8), mode: 0o755)
    }
}
