import Encoding
package import Machine
import Simulation

/// A host kernel's swap, modules and settings, all stored as files below `/proc`.
///
/// A bare machine loads this state from `/etc` at each boot. A prepared machine has no such files in `/etc`: it has no
/// swap, and always has the modules and settings that Kubernetes needs.
package struct HostKernel: Sendable {
    package static let forwarding = "net.ipv4.ip_forward"
    package static let bridgeFilter = "net.bridge.bridge-nf-call-iptables"
    /// The only swap area of a bare machine. `size` is in bytes.
    package static let swapArea = (path: "/swap.img", size: 2 << 30)

    static let knownModules = [
        "br_netfilter", "overlay", "nf_conntrack", "ip_tables", "nf_tables", "ip_vs", "ip_vs_rr",
        "ip_vs_wrr", "ip_vs_sh", "vxlan",
    ]
    /// The settings of a prepared machine.
    static let standard = [
        forwarding: "1", bridgeFilter: "1", "net.bridge.bridge-nf-call-ip6tables": "1",
        "vm.swappiness": "60", "vm.max_map_count": "65530", "vm.overcommit_memory": "1",
        "fs.inotify.max_user_watches": "8192", "fs.inotify.max_user_instances": "128",
        "net.core.somaxconn": "4096", "net.ipv6.conf.all.forwarding": "0",
        "net.netfilter.nf_conntrack_max": "131072",
    ]
    private static let moduleList = "/proc/modules"
    private static let swapList = "/proc/swaps"

    private let files: FileSystem

    package init(_ files: FileSystem) { self.files = files }

    package var isBare: Bool { files.exists(Self.moduleList) }

    /// Resets the kernel of a bare machine to the configuration in `/etc`.
    package func boot() throws(FileError) {
        if files.exists("/proc/sys") { try files.removeAll("/proc/sys") }
        try files.put(Self.moduleList, "")
        for (name, value) in Self.standard.sorted(by: <) where !name.hasPrefix("net.bridge.") {
            try set(name, to: name == Self.forwarding ? "0" : value)
        }
        try setSwap(hasSwapInTable)
        for name in lines(of: ["/etc/modules"] + configurations(in: "/etc/modules-load.d"))
        where Self.knownModules.contains(name) {
            try load(name)
        }
        for line in lines(of: configurations(in: "/etc/sysctl.d") + ["/etc/sysctl.conf"]) {
            guard let (key, new) = line.halves(at: "="), value(of: key.trimmed) != nil else {
                continue
            }
            try set(key.trimmed, to: new.trimmed)
        }
    }

    private func configurations(in directory: String) -> [String] {
        ((try? files.list(directory)) ?? []).filter { $0.hasSuffix(".conf") }.map {
            "\(directory)/\($0)"
        }
    }

    /// The lines of the files, without empty lines and comments.
    private func lines(of paths: [String]) -> [String] {
        paths.flatMap { TextFile.lines(files.text($0) ?? "") }.map(\.trimmed).filter {
            !$0.isEmpty && !"#;".contains($0.prefix(1))
        }
    }

    // MARK: - Settings

    /// The value of a setting, or nil if it is unknown. `name` may use dots or slashes.
    package func value(of name: String) -> String? {
        files.text(Self.path(of: name))?.trimmed
            ?? (isBare ? nil : Self.standard[name.replacing("/", with: ".")])
    }

    package func set(_ name: String, to value: String) throws(FileError) {
        try files.put(Self.path(of: name), value + "\n")
    }

    package static func path(of name: String) -> String {
        "/proc/sys/" + name.replacing(".", with: "/")
    }

    // MARK: - Modules

    var modules: [String] {
        isBare
            ? lines(of: [Self.moduleList]).map { String($0.prefix { $0 != " " }) }
            : Self.knownModules
    }

    func load(_ module: String) throws(FileError) {
        if modules.contains(module) { return }
        try files.append(Self.moduleList, Array("\(module) 16384 0 - Live\n".utf8))
        guard module == "br_netfilter" else { return }
        for name in Self.standard.keys.sorted() where name.hasPrefix("net.bridge.") {
            try set(name, to: "1")
        }
    }

    // MARK: - Swap

    /// The content of `/proc/swaps`; nil if swap is off.
    package var swap: String? {
        files.text(Self.swapList).flatMap { $0.hasPart(Self.swapArea.path) ? $0 : nil }
    }

    var hasSwapInTable: Bool {
        lines(of: ["/etc/fstab"]).contains {
            $0.hasPrefix(Self.swapArea.path) && !$0.hasPart("noauto")
        }
    }

    func setSwap(_ isOn: Bool) throws(FileError) {
        let row = "\(Self.swapArea.path)\t\t\t\tfile\t\t\(Self.swapArea.size >> 10)\t\t0\t\t-2\n"
        try files.put(
            Self.swapList, "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n" + (isOn ? row : ""))
    }
}
