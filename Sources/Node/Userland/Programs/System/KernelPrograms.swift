import Encoding
import Machine
import Simulation

/// `sysctl`, `modprobe`, `swapoff` and the others with which guides prepare a node.
///
/// Differs: a host's kernel has no swap, and always has the modules and settings that Kubernetes needs. `sysctl`
/// keeps another value, and says that its effect is not simulated.
enum KernelPrograms {
    static let sysctl = SmallProgram("[-aenqw] [-p [FILE] | --system | KEY[=VALUE]...]", settings)
    static let ofHosts: [(String, any Program)] = [
        ("modprobe", SmallProgram("MODULE...", modprobe)),
        (
            "lsmod",
            SmallProgram("") {
                try await $0.succeed(
                    (["Module                  Size  Used by"]
                        + modules.map { $0.leftAligned(23) + "16384  0" }).joined(separator: "\n"))
            }
        ),
        (
            "swapoff",
            SmallProgram("-a") {
                try Options($0, "a,all").expectOperands(...0); return 0
            }
        ),
        (
            "swapon",
            SmallProgram("[--show]") {
                try Options($0, "s,summary show").operands.isEmpty ? 0 : try $0.refuse("swap")
            }
        ),
    ]

    private static let modules = [
        "br_netfilter", "overlay", "nf_conntrack", "ip_tables", "nf_tables", "ip_vs", "ip_vs_rr",
        "ip_vs_wrr", "ip_vs_sh", "vxlan",
    ]
    private static let standard = [
        "net.ipv4.ip_forward": "1", "net.bridge.bridge-nf-call-iptables": "1",
        "net.bridge.bridge-nf-call-ip6tables": "1", "vm.swappiness": "60",
        "vm.max_map_count": "65530", "vm.overcommit_memory": "1",
        "fs.inotify.max_user_watches": "8192", "fs.inotify.max_user_instances": "128",
        "net.core.somaxconn": "4096",
    ]

    private static func modprobe(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,all")
        try options.expectOperands(1...)
        return try options.operands.first { !modules.contains($0) }.map {
            try call.refuse("the module \($0)")
        } ?? 0
    }

    private static func settings(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,all e,ignore n,values q,quiet w,write p,load system")
        let isHost = !call.process.machine.isContainer
        var words = options.operands
        if options.has("a") {
            words = Set(
                call.files.descendants(of: "/proc/sys").map { $0.replacing("/", with: ".") }
                    + (isHost ? Array(standard.keys) : [])
            ).sorted()
        }
        if options.last(of: "p", "system") != nil {
            let files =
                !words.isEmpty
                ? words
                : call.process.paths(matching: options.has("system") ? "/etc/sysctl.d/*.conf" : "")
                    + ["/etc/sysctl.conf"].filter(call.files.exists)
            words = []
            for file in files where !file.isEmpty {
                if options.has("system"), !options.has("q") {
                    try await call.print("* Applying \(file) ...")
                }
                words += SavedText.lines(try await call.text(of: file)).map(\.trimmed).filter {
                    $0.contains("=") && !"#;".contains($0.prefix(1))
                }
            }
        }
        return try await call.forEach(words) { word in
            let (key, new): (String, String?) =
                word.halves(at: "=").map { ($0.trimmed, $1.trimmed) } ?? (word, nil)
            let (name, path) = (
                key.replacing("/", with: "."), "/proc/sys/" + key.replacing(".", with: "/")
            )
            guard let old = call.files.text(path)?.trimmed ?? (isHost ? standard[name] : nil) else {
                if options.has("e") { return }
                throw AppletFailure(
                    isHost
                        ? "the key \(name) is not supported by Kubarium"
                        : "error: '\(name)': \(new == nil ? FileError.notFound.text : FileError.readOnly.text)"
                )
            }
            if let new {
                try call.attempt("error: '\(name)'") { () throws(FileError) in
                    guard isHost, call.process.machine.user.id == 0 else { throw .readOnly }
                    try call.files.put(path, new + "\n")
                }
                if new != standard[name] {
                    call.simulation.gaps.note(.setting(name, owner: "sysctl"))
                    try await call.warn("the effect of \(name)=\(new) is not simulated")
                }
            }
            if new == nil || !options.has("q") {
                try await call.print((options.has("n") ? "" : "\(name) = ") + (new ?? old))
            }
        }
    }
}

extension Call {
    fileprivate func refuse(_ what: String) throws -> Int32 {
        throw AppletFailure.unsupported(what)
    }
}
