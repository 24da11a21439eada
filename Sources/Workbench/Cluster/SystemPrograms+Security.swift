import API
import APIServer
import Encoding
import Machine
import Simulation
import Userland

extension SystemPrograms {
    /// The audit log of `--audit-policy-file` and `--audit-log-path`, where `-` is standard output.
    static func auditLog(_ process: Process) throws -> AuditLog? {
        guard let policy = try process.configuration("audit-policy-file", AuditPolicy.init),
            let path = process.flag("audit-log-path").last
        else { return nil }
        if path == "-" { return AuditLog(policy) { try? await process.output.write($0) } }
        let file = process.resolve(path)
        if !process.files.exists(file) { try process.files.put(file, "", mode: 0o600) }
        return AuditLog(policy) { try? process.files.append(file, $0) }
    }
}

extension Process {
    /// Parses the YAML file that a flag of the API server names; nil without the flag.
    func configuration<Parsed>(_ name: String, _ parse: (Value) throws -> Parsed)
        throws(ClusterError) -> Parsed?
    {
        guard let path = flag(name).last else { return nil }
        do { return try parse(yaml(at: path)) } catch {
            let text = "--\(name): " + ((error as? Status)?.message ?? "\(error)")
            throw ClusterError("\"command failed\" err=\(GoText.quoted(text))")
        }
    }
}
