package import API
import Encoding

/// The file that `kube-scheduler --config` names.
///
/// ```yaml
/// apiVersion: kubescheduler.config.k8s.io/v1
/// kind: KubeSchedulerConfiguration
/// leaderElection: {leaderElect: false}
/// profiles:
/// - schedulerName: packer
///   plugins: {score: {enabled: [{name: NodeResourcesFit, weight: 5}]}}
/// ```
/// Differs: a scheduler's configuration file may not have extenders or a Lease outside
/// `kube-system`.
/// Upstream: kubernetes pkg/scheduler/apis/config.
package struct SchedulerConfiguration: Sendable {
    /// The profiles. There is at least one, and their names are unique.
    package private(set) var profiles = [SchedulerProfile()]

    /// Why a file cannot be used.
    package struct Problem: Error, CustomStringConvertible {
        /// kube-scheduler's message.
        package let text: String
        package var description: String { text }

        package init(_ text: String) { self.text = text }

        /// Reports a setting that upstream supports but Kubarium does not.
        package init(unsupported what: String) {
            text = "\(what) is not supported by this scheduler"
        }
    }

    /// The configuration that is used if no file is given.
    package init() {}

    /// Parses the text of a YAML or JSON configuration file.
    package static func fields(in text: String) throws(Problem) -> Value {
        let file = try decode(text)
        let election = file["leaderElection"]
        if file["extenders"] != nil { throw Problem(unsupported: "extenders") }
        if election["leaderElect"] != false,
            election["resourceNamespace"].string ?? "kube-system" != "kube-system"
        {
            throw Problem(unsupported: "leaderElection.resourceNamespace other than kube-system")
        }
        return file
    }

    /// Creates the configuration from a file's `profiles` field.
    package init(profiles field: Value?) throws(Problem) {
        guard let entries = field.array, !entries.isEmpty else { return }
        profiles = []
        for (index, entry) in entries.enumerated() {
            let name = entry["schedulerName"].string
            let path = "profiles[\(index)].schedulerName"
            if name?.isEmpty ?? (entries.count > 1) { throw Problem(path + ": Required value") }
            if profiles.contains(where: { $0.name == name }) {
                throw Problem(path + ": Duplicate value: {}")
            }
            profiles.append(try SchedulerProfile(entry))
        }
    }

    private static func decode(_ text: String) throws(Problem) -> Value {
        let file: Value
        do { file = try YAMLParser.parse(text) } catch { throw Problem("\(error)") }
        let version = file["apiVersion"].string ?? ""
        let name = file["kind"].string ?? ""
        guard version == "kubescheduler.config.k8s.io/v1", name == "KubeSchedulerConfiguration"
        else {
            throw Problem(
                "no kind \(GoText.quoted(name)) is registered for version \(GoText.quoted(version))"
            )
        }
        let decoded: DecodedObject
        do {
            decoded = try schema.decode(file, as: GroupVersionKind(apiVersion: version, kind: name))
        } catch { throw Problem(error.message) }
        guard decoded.strictErrors.isEmpty else {
            throw Problem("strict decoding error: " + decoded.strictErrors.joined(separator: ", "))
        }
        return decoded.value
    }

    private static let schema = Schema(
        group: "kubescheduler/v1", text: Embedded.configurationSchema)
}
