import API
import Encoding
package import Simulation

/// Keeps what kubectl has parsed last, because nearly every command reads the same kubeconfig and
/// the same discovery documents.
///
/// A command still reads the file and asks the server; it only skips parsing an unchanged answer.
package final class KubectlMemory: Sendable {
    private let kubeconfig: Confined<(bytes: [UInt8], value: Value)?>
    private let credentials: Confined<[String: (text: String, bytes: [UInt8]?)]>
    private let certificates: Confined<(pem: [UInt8], chain: [[UInt8]])>
    private let discovery:
        Confined<[String: (base: ResourceMapper, document: Value, mapper: ResourceMapper)]>

    /// An empty memory for the commands that run in `simulation`.
    package init(_ simulation: Simulation) {
        kubeconfig = Confined(simulation, nil)
        credentials = Confined(simulation, [:])
        certificates = Confined(simulation, ([], []))
        discovery = Confined(simulation, [:])
    }

    /// The kubeconfig that `bytes` hold.
    func kubeconfig(
        _ bytes: [UInt8], parse: ([UInt8]) throws(KubectlError) -> Value
    ) throws(KubectlError) -> Value {
        if let last = kubeconfig.value, last.bytes == bytes { return last.value }
        let value = try parse(bytes)
        kubeconfig.value = (bytes, value)
        return value
    }

    /// Decodes `text`, the base64 value of the kubeconfig field `member`, such as `client-key`.
    func decoded(_ text: String, of member: String) -> [UInt8]? {
        if let last = credentials.value[member], last.text == text { return last.bytes }
        let bytes = Base64.decode(text)
        credentials.value[member] = (text, bytes)
        return bytes
    }

    /// The DER certificates in `pem`, a kubeconfig's client certificate.
    package func chain(in pem: [UInt8], decode: ([UInt8]) -> [[UInt8]]) -> [[UInt8]] {
        if certificates.value.pem != pem { certificates.value = (pem, decode(pem)) }
        return certificates.value.chain
    }

    /// A mapper with the resources of `base`, followed by those in the aggregated discovery `document`.
    func mapper(_ base: ResourceMapper, adding document: Value, from path: String) -> ResourceMapper
    {
        if let last = discovery.value[path], last.base == base, last.document == document {
            return last.mapper
        }
        let mapper = ResourceMapper(base, adding: document)
        discovery.value[path] = (base, document, mapper)
        return mapper
    }
}
