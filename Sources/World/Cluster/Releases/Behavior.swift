import Machine

/// What a release has corrected so that a replay of an earlier session would take another course.
///
/// A session of release 1, 2 or 3 keeps the behaviour of that release, because it has no seal. Add a case only if
/// one of the stored samples loses a point without it (docs/reference/releases.md).
package enum Correction: CaseIterable, Sendable {
    /// The scheduler spreads the pods of an owner or a Service.
    case defaultSpreading
    /// The administrator is in `kubeadm:cluster-admins`, not in `system:masters`.
    case adminGroup
    /// The static pods have all of kubeadm's flags, mounts and probes, and run on what those say.
    case kubeadmManifests
    /// kube-proxy repairs flushed rules after an hour, and moves no other rule.
    case proxyRepair
    /// Add-ons have upstream's images and variants; `Topology.earlierManifests` has the earlier manifests.
    case addOnManifests
    /// CoreDNS's `cache`, `loadbalance` and `loop` act.
    case dnsPlugins
    /// Hosts have GNU's messages and bash's history expansion; BusyBox lacks GNU's options.
    case gnuTools
    /// `why` shortens its story to one screen, which may leave out a line that an earlier goal needs.
    case shortStories
    /// An endless input of `wc`, `gzip` or a digest, and an endless loop of awk, are load; they meet no limit.
    case endlessLoad
    /// A kubelet replaces a deleted mirror pod at once, and not when it next reads its manifests.
    case promptMirrors

    /// The programs that hosts lack without `gnuTools`.
    static let addedPrograms = """
        bc cmp comm expand fold install join lsb_release lsmod modprobe numfmt paste service sha512sum
        shuf split strings swapoff swapon tput uuidgen
        """.split(whereSeparator: \.isWhitespace).map(String.init)

    /// The last release that has added one. Its clusters act as today's do.
    package static let newestRelease = allCases.map(\.release).max() ?? 1

    /// The first release that has it.
    fileprivate var release: Int {
        switch self {
        case .defaultSpreading, .adminGroup, .kubeadmManifests, .proxyRepair, .addOnManifests,
            .dnsPlugins, .gnuTools, .shortStories, .endlessLoad, .promptMirrors:
            3
        }
    }
}

extension Topology {
    package func has(_ correction: Correction) -> Bool {
        behavior.map { $0 >= correction.release } ?? true
    }
}

extension ProgramCatalog {
    /// Gives the programs the behaviour of the release in which the cluster began.
    mutating func correct(for topology: Topology) {
        (hasGNUTools, countsEndlessLoad) = (topology.has(.gnuTools), topology.has(.endlessLoad))
    }
}
