package import Machine
import Simulation

/// Programs that courses use and Kubarium lacks. The shell says that they are missing, and suggests an alternative.
///
/// They have no files, so that `command -v` does not find them.
package enum MissingPrograms {
    /// What to use instead of each program.
    static let advice: [String: String] = [
        ("minikube", "to get it, type exit, and then: kubarium --profile minikube"),
        (
            "kind k3d k3s microk8s eksctl gcloud az aws kops terraform",
            "the cluster already runs; try kubectl get nodes, or addons"
        ),
        ("vagrant multipass", "the machines already run; log in with ssh NODE"),
        ("kustomize", "use kubectl kustomize DIRECTORY, and edit kustomization.yaml by hand"),
        ("python python3 perl ruby node", "write a shell script; jq and yq read JSON and YAML"),
        ("htpasswd", "write the user's line by hand, as in user:{PLAIN}password"),
        ("dpkg rpm", "use apt-get list"),
        ("traceroute tracepath mtr", "use ping, or: trace"), ("lsof fuser", "use ss -lntp"),
        ("rsync", "use cp -a or scp"), ("zip unzip xz bzip2", "use tar and gzip"),
        ("dos2unix", "use sed -i 's/\\r$//' FILE"),
        ("kubectx", "use kubectl config use-context NAME"),
        ("kubens", "use kubectl config set-context --current --namespace NAME"),
        (
            "k9s",
            "run it on your own machine beside kubarium --kubeconfig FILE, or use watch kubectl get pods"
        ), ("stern", "use kubectl logs -f -l LABEL"),
        ("docker-compose buildah skopeo", "use docker build, push and run"),
        (
            "istioctl linkerd argocd flux velero calicoctl cilium",
            "see what can be installed with: addons"
        ),
        (
            "pip pip3 npm go java mvn gcc",
            "write a shell script, or let a stand-in run: images add NAME"
        ),
        ("make", "type the Makefile's commands yourself"),
        ("snap brew apt-key", "use apt-get install"),

        (
            "gpg add-apt-repository",
            "use apt-get install; only on bare machines Kubernetes' packages need a line in /etc/apt/sources.list.d"
        ),
        ("tmux screen", "open a second terminal with: terminal NAME"),
        ("trivy falco kube-bench kubesec runsc", "it has no security scanners or sandboxes"),
        ("cfssl", "use openssl"), ("ab hey", "run curl in a loop"),
    ].reduce(into: [:]) { table, entry in
        for name in entry.0.split(separator: " ") { table[String(name)] = entry.1 }
    }

    /// Programs that a typical server has and Kubarium's hosts lack.
    private static let usual = Set(
        """
        arch b2sum base32 basenc cal chage chattr chcon chroot chrt cksum col colrm cpio crontab csplit diff3 dircolors dmesg ed ethtool factor fdisk file findmnt
        firewall-cmd flock fmt fsck getconf getenforce getopt hostid hostnamectl iconv iostat ip6tables ipset iptables-restore last ldd link locale logger logname look losetup lsattr lsblk lscpu
        lsns mkfifo mkfs mknod mountpoint nice nmcli passwd patch pinky pr pstree ptx renice reset runc runuser script sdiff setenforce setsid sha224sum sha384sum shred
        socat ssh-copy-id ssh-keygen stdbuf strace stty su sum taskset timedatectl tsort ufw unexpand unlink unshare userdel usermod users vdir view vmstat w wall whereis who zgrep zless
        """.split(whereSeparator: \.isWhitespace))

    /// The programs that Kubarium lacks, but that every real image with a shell (BusyBox or Debian) includes.
    private static let ofEveryImage = Set(
        "chroot cksum factor flock getopt logger mkfifo mknod mountpoint nice renice setsid stty su sum unlink unshare"
            .split(separator: " "))

    /// Maps each installable client command to its package. A command is omitted if its package has the same name.
    private static let packages = [
        "mongosh": "mongodb-mongosh", "amqp-declare-queue": "amqp-tools",
        "amqp-publish": "amqp-tools",
        "amqp-get": "amqp-tools", "amqp-consume": "amqp-tools",
    ]

    /// The message to print instead of "not found"; nil if the real machine would not have the
    /// command either.
    package static func refusal(of command: String, on machine: SimulatedMachine) -> String? {
        let name =
            ["/usr/bin", "/bin"].contains(Path.parent(command)) ? Path.name(command) : command
        if !machine.isContainer, let package = packages[name] {
            return "\(name): command not found; install it with: apt-get install \(package)"
        }
        let isKnown =
            machine.isContainer
            ? ofEveryImage.contains(name[...]) && machine.files.exists("/bin/sh")
            : advice[name] != nil || usual.contains(name[...])
        guard isKnown else { return nil }
        return "\(name): not supported by Kubarium" + (advice[name].map { "; " + $0 } ?? "")
    }

    /// Like `refusal(of:on:)`, for the interpreter in the `#!` line of the script at `path`.
    static func refusal(ofInterpreterOf path: String, _ process: Process) -> String? {
        let start =
            TypedWork.apart { try? process.files.read(path) }?.prefix(256).dropFirst(2) ?? []
        let words = String(decoding: start.prefix { $0 != 10 }, as: UTF8.self).split(separator: " ")
        return words.first.flatMap { refusal(of: String($0), on: process.machine) }
    }
}
