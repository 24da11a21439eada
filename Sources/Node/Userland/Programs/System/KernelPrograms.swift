import Encoding
import Machine
import Simulation

/// `sysctl`, `modprobe`, `swapoff` and other programs that installation guides use to prepare a node.
///
/// Differs: except on bare machines, a host's kernel has no swap, and always has the modules and settings that
/// Kubernetes needs. `sysctl` keeps another value, and says that its effect is not simulated.
enum KernelPrograms {
    static let sysctl = SmallProgram("[-aenqw] [-p [FILE] | --system | KEY[=VALUE]...]", settings)
    static let ofHosts: [(String, any Program)] = [
        ("modprobe", SmallProgram("MODULE...", modprobe)),
        (
            "lsmod",
            SmallProgram("") {
                try await $0.succeed(
                    (["Module                  Size  Used by"]
                        + HostKernel($0.files).modules.map { $0.leftAligned(23) + "16384  0" })
                        .joined(separator: "\n"))
            }
        ),
        ("swapoff", SmallProgram("-a | FILE", swapOff)),
        ("swapon", SmallProgram("[--show] | -a | FILE", swapOn)),
    ]

    private static func modprobe(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,all")
        try options.expectOperands(1...)
        // Without -a, the remaining operands are parameters of the first module.
        for module in options.operands.prefix(options.has("a") ? .max : 1) {
            guard HostKernel.knownModules.contains(module) else {
                throw AppletFailure.unsupported("the module \(module)")
            }
            try call.attempt(module) { () throws(FileError) in
                try HostKernel(call.files).load(module)
            }
        }
        return 0
    }

    private static func swapOff(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,all")
        guard options.has("a") || !options.operands.isEmpty else {
            throw AppletFailure("bad usage", showsUsage: true)
        }
        return try setSwap(false, options.operands, call)
    }

    private static func swapOn(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,all s,summary show")
        let kernel = HostKernel(call.files)
        if options.has("a") { return kernel.hasSwapInTable ? try setSwap(true, [], call) : 0 }
        guard options.operands.isEmpty else { return try setSwap(true, options.operands, call) }
        guard kernel.swap != nil else { return 0 }
        return try await call.succeed(
            "NAME      TYPE SIZE USED PRIO\n\(HostKernel.swapArea.path) file   2G   0B   -2")
    }

    private static func setSwap(_ isOn: Bool, _ paths: [String], _ call: Call) throws -> Int32 {
        let kernel = HostKernel(call.files)
        if let other = paths.first(where: { !kernel.isBare || $0 != HostKernel.swapArea.path }) {
            throw AppletFailure.unsupported("swap in \(other)")
        }
        guard kernel.isBare else { return 0 }
        try call.attempt("swap") { () throws(FileError) in try kernel.setSwap(isOn) }
        return 0
    }

    private static func settings(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,all e,ignore n,values q,quiet w,write p,load system")
        let isHost = !call.process.machine.isContainer
        let kernel = HostKernel(call.files)
        let standard = HostKernel.standard
        var words = options.operands
        if options.has("a") {
            words = Set(
                call.files.descendants(of: "/proc/sys").filter {
                    call.files.text("/proc/sys/" + $0) != nil
                }.map { $0.replacing("/", with: ".") }
                    + (isHost && !kernel.isBare ? Array(standard.keys) : [])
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
                words += TextFile.lines(try await call.text(of: file)).map(\.trimmed).filter {
                    $0.contains("=") && !"#;".contains($0.prefix(1))
                }
            }
        }
        return try await call.forEach(words) { word in
            let (key, new): (String, String?) =
                word.halves(at: "=").map { ($0.trimmed, $1.trimmed) } ?? (word, nil)
            let name = key.replacing("/", with: ".")
            let path = HostKernel.path(of: key)
            guard let old = isHost ? kernel.value(of: name) : call.files.text(path)?.trimmed else {
                if options.has("e") { return }
                if isHost, standard[name] != nil {
                    throw AppletFailure("cannot stat \(path): \(FileError.notFound.text)")
                }
                throw AppletFailure(
                    isHost
                        ? "the key \(name) is not supported by Kubarium"
                        : "error: '\(name)': \(new == nil ? FileError.notFound.text : FileError.readOnly.text)"
                )
            }
            if let new {
                try call.attempt("error: '\(name)'") { () throws(FileError) in
                    guard isHost, call.process.machine.user.id == 0 else { throw .readOnly }
                    try kernel.set(name, to: new)
                }
                if new != standard[name], !kernel.isBare || name != HostKernel.forwarding {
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
