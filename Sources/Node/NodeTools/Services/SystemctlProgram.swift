import API
import Machine
import Simulation
import Userland

/// `systemctl`: starts, stops and shows the services of a host.
struct SystemctlProgram: Applet {
    static let usage = """
        status|start|stop|restart|reload|reload-or-restart|enable|disable|cat|is-active|is-enabled UNIT...
               systemctl daemon-reload|list-units|reboot|poweroff
        """

    let services: ServiceManager

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call.arguments, "NPalqn:t:",
            long: [
                "now": "N", "no-pager": "P", "all": "a", "full": "l", "quiet": "q", "lines": "n",
                "type": "t",
            ])
        let verb = options.operands.first ?? "list-units"
        TypedWork.noteSubcommand([verb])
        switch verb {
        case "daemon-reload", "daemon-reexec": services.reload()
        case "list-units":
            let rows = services.names.compactMap { name in
                services[name].map {
                    "\(name).service\tloaded\t\($0.states.active)\t\($0.states.sub)\t\($0.unit.description)"
                }
            }
            try await call.printTable(["UNIT\tLOAD\tACTIVE\tSUB\tDESCRIPTION"] + rows, padding: 1)
        case "reboot", "poweroff": return try await call.process.launch([verb]).wait()
        case "status", "start", "stop", "restart", "reload", "enable", "disable", "cat",
            "is-active", "is-enabled", "reload-or-restart":
            guard options.operands.count > 1 else {
                throw AppletFailure("name a unit, such as kubelet", showsUsage: true)
            }
            var code: Int32 = 0
            for name in options.operands.dropFirst().map(Self.serviceName) {
                code = max(code, try await run(verb, name, options, call))
            }
            return code
        default: throw AppletFailure.unsupported("the command \(verb)")
        }
        return 0
    }

    /// Removes the suffix from a unit name: `kubelet.service` becomes `kubelet`.
    static func serviceName(_ unit: String) -> String {
        unit.hasSuffix(".service") ? String(unit.dropLast(8)) : unit
    }

    private func run(_ verb: String, _ name: String, _ options: Options, _ call: Call) async throws
        -> Int32
    {
        guard let service = services[name] else {
            if verb == "is-active" {
                if !options.has("q") { try await call.print("inactive") }
                return 4
            }
            return verb == "status"
                ? try await call.fail("Unit \(name).service could not be found.", status: 4)
                : try await call.fail(
                    "Failed to \(verb) \(name).service: Unit \(name).service not found.", status: 5)
        }
        if !verb.hasPrefix("is-"), UnitFile(name, in: call.files) != service.unit {
            _ = try await call.fail(
                "Warning: \(name).service changed on disk. Run 'systemctl daemon-reload' to reload units."
            )
        }
        switch verb {
        case "status":
            try await call.print(status(name, service, lines: try options.number("n") ?? 10, call))
        case "is-active": if !options.has("q") { try await call.print(service.states.active) }
        case "is-enabled":
            try await call.print(enablement(name))
            return services.enabled.contains(name) ? 0 : 1
        case "cat":
            let parts = UnitFile(name, in: call.files)?.parts ?? []
            try await call.write(
                parts.map { "# \($0.path)\n\($0.text)" }.joined(separator: "\n").utf8)
        case "enable", "disable":
            try await setEnabled(verb == "enable", name, service, call)
            if options.has("N") {
                return try await run(verb == "enable" ? "start" : "stop", name, options, call)
            }
        case "reload": return try await reload(name, service, call)
        case "reload-or-restart" where Self.checks[name] != nil && service.phase == .running:
            return try await reload(name, service, call)
        default:
            if verb != "stop", let problem = service.unit.problem {
                return try await call.fail("Failed to \(verb) \(name).service: \(problem)")
            }
            if verb != "start" { await services.stop(name) }
            if verb != "stop" { services.start(name) }
        }
        return ["status", "is-active"].contains(verb) && service.phase != .running ? 3 : 0
    }

    /// The services that support `reload`, each with the flags that make it only validate its configuration.
    private static let checks = ["haproxy": ["-c", "-q"]]

    /// Restarts the service if its configuration is valid. Otherwise the service keeps running.
    ///
    /// Differs: `systemctl reload` restarts the service or is refused; a real reload keeps the open connections.
    private func reload(_ name: String, _ service: ServiceManager.Service, _ call: Call)
        async throws -> Int32
    {
        guard let flags = Self.checks[name] else {
            throw AppletFailure.unsupported("the command reload for \(name)")
        }
        guard service.phase == .running, let main = service.main else {
            return try await call.fail("\(name).service is not active, cannot reload.")
        }
        guard try await call.process.launch(main.process.arguments + flags).wait() == 0
        else { return try await call.fail("Job for \(name).service failed.") }
        await services.stop(name)
        services.start(name)
        return 0
    }

    private func setEnabled(
        _ isEnabled: Bool, _ name: String, _ service: ServiceManager.Service, _ call: Call
    ) async throws {
        guard isEnabled != services.enabled.contains(name) else { return }
        let link = "\(ServiceManager.wanted)/\(name).service"
        let file = service.unit.parts[0].path
        try call.attempt(link) { () throws(FileError) in
            if isEnabled {
                try call.files.link(link, to: file)
            } else {
                try call.files.remove(link)
            }
        }
        try await call.print(
            isEnabled ? "Created symlink from \(link) to \(file)." : "Removed symlink \(link).")
    }

    private func enablement(_ name: String) -> String {
        services.enabled.contains(name) ? "enabled" : "disabled"
    }

    private func status(
        _ name: String, _ service: ServiceManager.Service, lines count: Int, _ call: Call
    ) -> [String] {
        let paths = service.unit.parts.map(\.path)
        var lines = [
            "● \(name).service - \(service.unit.description)",
            "   Loaded: loaded (\(paths[0]); \(enablement(name)))",
        ]
        lines += paths.dropFirst().map { "  Drop-In: " + $0 }
        let since = service.since.map {
            " since \(call.time($0, "%a %Y-%m-%d %H:%M:%S %Z")); \(HumanDuration.text($0.duration(to: call.simulation.now))) ago"
        }
        lines.append("   Active: \(service.states.active) (\(service.states.sub))\(since ?? "")")
        if let main = service.main {
            let arguments = main.process.arguments
            lines.append(
                " Main PID: \(main.hostID) (\(main.exitCode.map(ServiceManager.text(ofExit:)) ?? Path.name(arguments[0])))"
            )
            if main.exitCode == nil {
                lines += [
                    "   CGroup: /system.slice/\(name).service",
                    "           └─\(main.hostID) " + arguments.joined(separator: " "),
                ]
            }
        }
        let log = services.journal.entries().filter { $0.unit == name }.suffix(count)
        return lines + (log.isEmpty ? [] : [""]) + log.map { JournalctlProgram.line($0, call) }
    }
}

extension ServiceManager.Service {
    /// systemd's active state and sub-state for this phase.
    fileprivate var states: (active: String, sub: String) {
        switch phase {
        case .inactive: ("inactive", "dead")
        case .running: ("active", "running")
        case .restarting: ("activating", "auto-restart")
        case .failed: ("failed", "Result: exit-code")
        }
    }
}
