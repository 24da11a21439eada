import API
import Encoding
import Machine
import Simulation
import Template
import Userland

/// The manifests, hooks and notes that result from rendering a chart with a set of values.
struct Rendering {
    /// One YAML document.
    struct Document {
        var path: String
        var text: String
        var object: Value

        /// The words of the annotation `helm.sh/NAME`.
        func annotation(_ name: String) -> [String] {
            (object["metadata"]["annotations"]?.text("helm.sh/" + name) ?? "").split(separator: ",")
                .map(\.trimmed)
        }

        var yaml: String { "---\n# Source: \(path)\n\(text)\n" }
    }

    /// Kinds in the order of installation; others follow.
    private static let order =
        "PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodDisruptionBudget ServiceAccount Secret ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleBinding Role RoleBinding Service DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService"
        .split(separator: " ")

    private(set) var documents: [Document] = []
    private(set) var notes = ""

    var hooks: [Document] { documents.filter { !$0.annotation("hook").isEmpty } }
    var manifest: String { documents.filter { $0.annotation("hook").isEmpty }.map(\.yaml).joined() }

    /// The error for template output that is not valid YAML.
    struct InvalidYAML: Error, CustomStringConvertible {
        let path: String
        let reason: String
        /// The output of all templates, for `--debug`.
        let text: String

        var description: String { "YAML parse error on \(path): \(reason)" }
    }

    /// `outputs` come from `Engine`.
    init(_ outputs: [(path: String, text: String)], chart: String) throws(InvalidYAML) {
        notes = outputs.first { $0.path == chart + "/templates/NOTES.txt" }?.text ?? ""
        let manifests = outputs.filter {
            !$0.path.hasSuffix("NOTES.txt") && !$0.text.allSatisfy(\.isWhitespace)
        }
        for (path, output) in manifests {
            for text in Self.split(output) {
                func invalid(_ reason: String) -> InvalidYAML {
                    InvalidYAML(
                        path: path, reason: reason,
                        text: ([(path, output)] + manifests.filter { $0.path != path }).map {
                            Document(path: $0, text: $1, object: .null).yaml
                        }.joined())
                }
                let object: Value
                do { object = try YAMLParser.parse(text + "\n") } catch {
                    throw invalid("error converting YAML to JSON: \(error)")
                }
                guard object.isNull || object.object != nil else {
                    throw invalid(
                        "error unmarshaling JSON: a manifest must hold lines of the form key: value"
                    )
                }
                documents.append(Document(path: path, text: text, object: object))
            }
        }
        func rank(_ document: Document) -> (Int, String) {
            (
                Self.order.firstIndex(of: document.object.text("kind")[...]) ?? .max,
                document.object.text("kind")
            )
        }
        documents.sort { rank($0) < rank($1) }
    }

    /// Splits a text into documents. Only the last document keeps its trailing white space.
    static func split(_ text: String) -> [String] {
        let parts = ("\n" + text.drop(while: \.isWhitespace)).split(
            separator: "\n---", omittingEmptySubsequences: false)
        return parts.enumerated().map { index, part in
            let start = part.drop(while: \.isWhitespace)
            return index == parts.count - 1 ? String(start) : start.withoutEndSpace
        }.filter { !$0.isEmpty }
    }
}

extension StringProtocol {
    var withoutEndSpace: String {
        String(self[..<(lastIndex { !$0.isWhitespace }.map(index(after:)) ?? startIndex)])
    }
}
