package import API
import Encoding

/// The contents of a kubeconfig file, checked as client-go checks them.
///
/// This type parses all kubeconfigs: the simulated kubectl's files, the file to which `serve` adds its cluster, and the
/// file that `--cluster` names.
package struct KubeconfigDocument {
    /// Why a text is not a kubeconfig.
    package struct Failure: Error {
        /// Client-go's message. It may quote a part of the file, and therefore a credential.
        package let message: String
    }

    /// The document as it was written, including unknown fields; `.null` for an empty file.
    package let written: Value
    /// The document as kubectl writes it: unknown fields are dropped, and missing required fields are added as empty.
    let normalized: Value

    /// Reads the first YAML document of `text`.
    package init(parsing text: String) throws(Failure) {
        let written: Value
        do { written = try YAMLParser.parse(text) } catch {
            throw Failure(message: "yaml: \(error.message)")
        }
        self.written = written
        normalized = written.isNull ? KubeconfigFile.empty : try Self.normalize(written)
    }

    private static func normalize(_ value: Value) throws(Failure) -> Value {
        guard value.object != nil else {
            throw Failure(
                message: "couldn't get version/kind; json parse error: json: cannot unmarshal"
                    + " \(value.array == nil ? "string" : "array") into Go value of type struct"
                    + " { APIVersion string \"json:\\\"apiVersion,omitempty\\\"\"; Kind string"
                    + " \"json:\\\"kind,omitempty\\\"\" }")
        }
        let version = value["apiVersion"].string ?? "v1"
        let kind = value["kind"].string ?? "Config"
        guard kind == "Config", version == "v1" else {
            throw Failure(
                message:
                    "no kind \(GoText.quoted(kind)) is registered for version \(GoText.quoted(version))"
                    + " in scheme \"k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50\"")
        }
        do {
            var typed = try schema.decodeOptions(value, as: "config/v1.Config", fillsZeros: true)
            typed["apiVersion"] = "v1"
            typed["kind"] = "Config"
            return typed
        } catch { throw Failure(message: error.message) }
    }

    /// The types of a kubeconfig.
    ///
    /// Upstream: client-go tools/clientcmd/api/v1/types.go.
    private static let schema = Schema(group: "config/v1", text: Embedded.kubeconfigSchema)
}
