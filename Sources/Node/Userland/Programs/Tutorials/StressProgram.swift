import Machine
import Simulation

/// `stress --vm N --vm-bytes 150M [--cpu N] [--timeout 10s]`: allocates memory and keeps CPUs busy.
///
/// Tutorials use it to show that a container is killed when it exceeds its memory limit.
struct StressProgram: Applet {
    static let usage = "[--cpu N] [--io N] [--vm N] [--vm-bytes B] [--vm-hang N] [--timeout T]"

    /// The seconds in each unit of `--timeout`.
    private static let units: [Character: Int] = [
        "s": 1, "m": 60, "h": 3600, "d": 86_400, "y": 31_536_000,
    ]

    func main(_ call: Call) async throws -> Int32 {
        // `v,verbose` and all later options are ignored, because they affect neither resource use nor output.
        let options = try Options(
            call.arguments,
            table: "c,cpu= i,io= m,vm= vm-bytes= t,timeout= q,quiet "
                + "v,verbose vm-hang= vm-keep vm-stride= backoff=")
        let cpu = try options.number("cpu") ?? 0
        let io = try options.number("io") ?? 0
        let vm = try options.number("vm") ?? 0
        let bytes = try HeadProgram.count(options["vm-bytes"] ?? "256M")
        let seconds = try options["timeout"].map(Self.seconds)
        guard max(cpu, io, vm) > 0 else { throw AppletFailure("", showsUsage: true) }
        func inform(_ text: String) async throws {
            guard !options.has("quiet") else { return }
            try await call.print("stress: info: [\(call.process.id)] \(text)")
            try await call.flush()
        }
        try await inform("dispatching hogs: \(cpu) cpu, \(io) io, \(vm) vm, 0 hdd")
        for _ in 0..<min(vm, 1024) { try call.process.allocate(bytes) }
        try await call.process.work.spin(threads: min(cpu, 1024)) {
            try await call.sleep(seconds.map { .seconds($0) } ?? .hours(24 * 365))
        }
        try await inform("successful run completed in \(seconds ?? 0)s")
        return 0
    }

    /// Reads a time such as `20`, `20s` or `5m`, up to a year.
    private static func seconds(_ word: String) throws -> Int {
        let unit = word.lowercased().last.flatMap { units[$0] }
        guard let count = Int32(word.dropLast(unit == nil ? 0 : 1)), count > 0 else {
            throw AppletFailure("invalid timeout value: \(word)")
        }
        return min(Int(count) * (unit ?? 1), 31_536_000)
    }
}
