import Kubeadm
package import Machine
import PKI
import Simulation

extension Cluster {
    /// The folder that holds the programs and credentials for goals and hidden scripts.
    package static let administratorFolder = "/.inspector"

    private static let notesFolder = administratorFolder + "/notes"

    /// Saves the files that a hidden script has written to `$NOTES`. Later scripts and goals can
    /// read them, but the learner cannot.
    package func keepNotes(from files: FileSystem) {
        hiddenNotes.value = files.descendants(of: Self.notesFolder).reduce(into: [:]) {
            notes, name in
            notes[name] = (try? files.read(Self.notesFolder + "/" + name))
                .map { String(decoding: $0, as: UTF8.self) }
        }
    }

    /// Returns a copy of `master` that has private files, and the environment variables to use on that copy.
    /// The copy has unmodified kubectl and etcdctl programs and the administrator's credentials.
    ///
    /// A user's changes to `~/.kube/config`, PATH or those programs do not affect a command that
    /// runs on the copy, and the command does not change the user's files.
    package func inspector(on master: SimulatedMachine) throws(FileError) -> (
        machine: SimulatedMachine, variables: Environment
    ) {
        let files = FileSystem(copying: master.files)
        for mount in master.files.mounts {
            try files.mount(
                mount.source, from: mount.sourcePath, at: mount.path, device: mount.device,
                type: mount.type, isReadOnly: true)
        }
        return (master.with(files: files), try layOutAdministrator(in: files))
    }

    /// Puts kubectl, etcdctl and the administrator's credentials into `administratorFolder`;
    /// returns the environment variables that point to them.
    package func layOutAdministrator(in files: FileSystem) throws(FileError) -> Environment {
        let folder = Self.administratorFolder
        try files.install(["kubectl", "etcdctl"], in: folder)
        if let real {
            try files.put(folder + "/config", real.cluster.kubeconfig)
        } else if let admin = pki.client("owner") {
            let config = KubeconfigText(
                server: topology.isStacked ? DirectTransport.url : topology.apiURL,
                authorityPEM: pki.authority.certificatePEM,
                user: "kubernetes-admin", identity: admin)
            try files.put(folder + "/config", config.yaml)
        }
        try files.put(folder + "/ca.crt", pki.etcdAuthority.certificatePEM)
        try files.put(folder + "/client.crt", pki.etcdOwner.certificatePEM)
        try files.put(folder + "/client.key", pki.etcdOwner.privateKeyPEM)
        try files.makeDirectory(Self.notesFolder, withParents: true)
        for (name, text) in hiddenNotes.value.sorted(by: { $0.key < $1.key }) {
            try files.put(Self.notesFolder + "/" + name, text)
        }
        return [
            "NOTES": Self.notesFolder,
            "PATH": folder + ":/usr/sbin:/usr/bin:/usr/local/sbin:/usr/local/bin",
            "KUBECONFIG": folder + "/config",
            "ETCDCTL_ENDPOINTS": topology.etcdClientURLs.joined(separator: ","),
            "ETCDCTL_CACERT": folder + "/ca.crt", "ETCDCTL_CERT": folder + "/client.crt",
            "ETCDCTL_KEY": folder + "/client.key",
        ]
    }
}
