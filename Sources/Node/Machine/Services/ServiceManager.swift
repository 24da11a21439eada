package import Simulation

/// systemd: starts a host's services, restarts those that end, and keeps their output.
///
/// ```
///   inactive ──start──▶ running ──exit──▶ restarting ──RestartSec──▶ running ...
///       ▲                  │ └─────exit, without Restart=──▶ failed or inactive
///       └──────stop────────┘
/// ```
/// A unit file is read when its service is first used, and again only after `reload`.
package final class ServiceManager: Sendable {
    /// One service, as `systemctl status` shows it.
    package struct Service: Sendable {
        /// The state of a service.
        package enum Phase: Sendable { case inactive, running, restarting, failed }

        package fileprivate(set) var unit: UnitFile
        package fileprivate(set) var phase = Phase.inactive
        /// When the phase began; nil if the service never ran.
        package fileprivate(set) var since: SimulatedInstant?
        /// The running process, or the last one; nil if it could not be started.
        package fileprivate(set) var main: RunningProcess?
        fileprivate var supervisor: Task<Void, Never>?
    }

    /// A service is enabled if this directory has a link to it.
    package static let wanted = "/etc/systemd/system/multi-user.target.wants"

    package let journal: Journal
    private let machine: SimulatedMachine
    private let services: Confined<[String: Service]>

    /// Starts PID 1 of `machine`, but does not start any service yet.
    package init(_ machine: SimulatedMachine) {
        self.machine = machine
        journal = Journal(machine.simulation)
        services = Confined(machine.simulation, [:])
        _ = machine.processes.start(
            InitProgram(), arguments: ["/usr/lib/systemd/systemd"], environment: [:],
            workingDirectory: "/", streams: streams(of: "init"), on: machine)
    }

    /// The service `name`, without `.service`; nil if it has no unit file.
    package subscript(name: String) -> Service? {
        if services.value[name] == nil {
            services.value[name] = UnitFile(name, in: machine.files).map { Service(unit: $0) }
        }
        return services.value[name]
    }

    /// The names of all services that have a unit file, sorted.
    package var names: [String] { Set(UnitFile.directories.flatMap(services(in:))).sorted() }

    /// The names of the services that start at boot, sorted.
    package var enabled: [String] { services(in: Self.wanted) }

    /// Reads the unit files again; running services use them at their next start.
    package func reload() {
        for name in services.value.keys.sorted() {
            if let unit = UnitFile(name, in: machine.files) { services.value[name]?.unit = unit }
        }
    }

    /// Starts a service that is not running.
    package func start(_ name: String) {
        guard let service = self[name], service.phase != .running else { return }
        service.supervisor?.cancel()
        if let problem = service.unit.problem {
            journal.append("\(name).service: \(problem)", unit: name)
            return enter(.failed, name)
        }
        for setting in service.unit.unsimulated {
            machine.simulation.gaps.note(
                .setting(setting, owner: "\(name).service"), on: machine.hostname)
        }
        // Do not attribute the service's later actions to the command that started the service.
        Cause.$current.withValue(nil) {
            TypedWork.apart {
                launch(name)
                services.value[name]?.supervisor = machine.simulation.spawn("\(name).service") {
                    [self] in try? await supervise(name)
                }
            }
        }
    }

    /// Stops a service and waits until its process has ended.
    package func stop(_ name: String) async {
        guard let service = services.value[name], service.phase != .inactive else { return }
        journal.append("Stopping \(service.unit.description)...", unit: name)
        end(name, by: .terminate)
        let killer = machine.simulation.spawn("stop \(name)") { [simulation = machine.simulation] in
            if (try? await simulation.sleep(for: Defaults.serviceStopLimit)) != nil {
                service.main?.signal(.kill)
            }
        }
        do { _ = try await service.main?.wait() } catch { return }
        killer.cancel()
        journal.append("Stopped \(service.unit.description).", unit: name)
    }

    /// Ends all services at once, as a loss of power does.
    package func halt() {
        for name in services.value.keys.sorted() { end(name, by: .kill) }
    }

    private func end(_ name: String, by signal: Signal) {
        services.value[name]?.supervisor?.cancel()
        services.value[name]?.main?.signal(signal)
        enter(.inactive, name)
    }

    private func supervise(_ name: String) async throws {
        for restarts in 1... {
            let code = try await services.value[name]?.main?.wait() ?? 203
            try Task.checkCancellation()
            if code != 0 {
                journal.append(
                    "\(name).service: Main process exited, \(Self.text(ofExit: code))", unit: name)
                journal.append("\(name).service: Failed with result 'exit-code'.", unit: name)
            }
            guard let delay = services.value[name]?.unit.restartDelay(after: code) else {
                return enter(code == 0 ? .inactive : .failed, name)
            }
            enter(.restarting, name)
            try await machine.simulation.sleep(for: delay)
            journal.append(
                "\(name).service: Scheduled restart job, restart counter is at \(restarts).",
                unit: name)
            launch(name)
        }
    }

    /// Formats an exit code as systemd does: `code=exited, status=1/FAILURE`.
    package static func text(ofExit code: Int32) -> String {
        if code == 137 { return "code=killed, status=9/KILL" }
        return "code=exited, status=\(code)/" + ([0: "SUCCESS", 203: "EXEC"][code] ?? "FAILURE")
    }

    private func launch(_ name: String) {
        guard let unit = services.value[name]?.unit else { return }
        let (arguments, environment) = unit.command(in: machine.files)
        journal.append("Started \(unit.description).", unit: name)
        enter(.running, name)
        if unit.lacksEnvironmentFile(in: machine.files) {
            services.value[name]?.main = nil
            return journal.append(
                "\(name).service: Failed to load environment files: " + FileError.notFound.text,
                unit: name)
        }
        guard
            let found = try? machine.executable(
                for: arguments, path: SimulatedMachine.defaultPath, workingDirectory: "/")
        else {
            services.value[name]?.main = nil
            return journal.append(
                "\(name).service: Failed at step EXEC spawning \(arguments.first ?? ""): "
                    + FileError.notFound.text, unit: name)
        }
        services.value[name]?.main = machine.processes.start(
            found.program, arguments: found.arguments, environment: environment,
            workingDirectory: "/", streams: streams(of: name), on: machine, parent: 1,
            isInBackground: true, isSystem: true)
    }

    private func enter(_ phase: Service.Phase, _ name: String) {
        services.value[name]?.phase = phase
        services.value[name]?.since = machine.simulation.now
    }

    private func services(in directory: String) -> [String] {
        ((try? machine.files.list(directory)) ?? []).filter { $0.hasSuffix(".service") }.map {
            String($0.dropLast(".service".count))
        }
    }

    private func streams(of unit: String) -> Process.Streams {
        let sink = JournalSink(journal: journal, unit: unit)
        return Process.Streams(input: FixedSource(machine.simulation), output: sink, error: sink)
    }
}

/// Process 1 of a host. The actual work is done by `ServiceManager`.
private struct InitProgram: Program {
    func run(_ process: Process) async -> Int32 {
        await process.simulation.waitUntilCancelled()
        return 0
    }
}
