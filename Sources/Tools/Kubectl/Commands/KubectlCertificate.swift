import API
import Simulation

/// `kubectl certificate approve|deny`: approves or denies certificate signing requests.
///
/// Upstream: kubectl pkg/cmd/certificates.
enum KubectlCertificate {
    static let spec = CommandSpec(
        "certificate", summary: "Modify certificate resources",
        subcommands: [
            CommandSpec(
                "approve", summary: "Approve a certificate signing request", flags: flags
            ) { (invocation) async throws(KubectlError) in try await decide(.approve, invocation) },
            CommandSpec(
                "deny", summary: "Deny a certificate signing request", flags: flags
            ) { (invocation) async throws(KubectlError) in try await decide(.deny, invocation) },
        ])

    private static let flags: [Flag] =
        Invocation.fileFlags + Invocation.printFlags + [.bool("force")]

    private enum Decision: String {
        case approve, deny

        /// The condition that this decision adds.
        var condition: String { self == .approve ? "Approved" : "Denied" }
        var opposite: String { self == .approve ? "Denied" : "Approved" }
        var reason: String { self == .approve ? "KubectlApprove" : "KubectlDeny" }
    }

    private static func decide(
        _ decision: Decision, _ invocation: Invocation
    ) async throws(KubectlError) {
        let words = invocation.arguments.map {
            $0.contains("/") ? $0 : "certificatesigningrequests.certificates.k8s.io/" + $0
        }
        guard !words.isEmpty || !invocation.flags.manifests.isEmpty else {
            throw .message("one or more CSRs must be specified as <name> or -f <filename>")
        }
        let selection = try await invocation.select(arguments: words)
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            let object = try await decided(info, decision, invocation)
            try await report.done(info.mapping, object, decision.condition.lowercased())
        }
    }

    private static func decided(
        _ info: ResourceInfo, _ decision: Decision, _ invocation: Invocation
    ) async throws(KubectlError) -> Value {
        var conditions = info.object["status"]["conditions"].array ?? []
        func has(_ type: String) -> Bool { conditions.contains { $0["type"].string == type } }
        guard !has(decision.opposite) else {
            throw .message(
                "certificate signing request \(info.quotedName) is already \(decision.opposite)"
            )
        }
        if !invocation.flags.bool("force"), has(decision.condition) { return info.object }
        let time = Value.string(CivilTime(invocation.now).rfc3339)
        conditions.removeAll { $0["type"].string == decision.condition }
        conditions.append([
            "type": .string(decision.condition), "status": "True",
            "reason": .string(decision.reason),
            "message": .string(
                "This CSR was \(decision.condition.lowercased()) by kubectl certificate "
                    + "\(decision.rawValue)."),
            "lastUpdateTime": time,
        ])
        var object = info.object
        object["status"]["conditions"] = .array(conditions)
        return try await invocation.client().value("PUT", info.path("approval"), body: object)
    }
}
