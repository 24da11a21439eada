/// A reference to a field of a cluster object. Labs use references instead of literal values,
/// because addresses, nodes and generated names differ between clusters.
///
/// ```
/// ${pod/downward .status.podIP}
/// ${pod/coredns in kube-system .status.podIP}
/// ```
package struct FieldReference: Hashable, Sendable {
    /// The kind as typed after kubectl: `pod`, `po`, `configmap`.
    package var kind: String
    package var name: String
    package var namespace: String
    /// A JSONPath without braces: `.status.podIP`.
    package var path: String

    package init(kind: String, name: String, namespace: String = "default", path: String) {
        self.kind = kind
        self.name = name
        self.namespace = namespace
        self.path = path
    }

    /// Reads `pod/downward .status.podIP`; nil if the text names no value of an object.
    package init?(parsing text: some StringProtocol) {
        let text = String(text)
        guard let dot = text.firstRange(of: " .") else { return nil }
        let words = text[..<dot.lowerBound].split(separator: " ").map(String.init)
        let path = String(text[text.index(after: dot.lowerBound)...])
        guard let object = words.first, let slash = object.firstIndex(of: "/"),
            words.count == 1 || words.count == 3 && words[1] == "in", path.count > 1
        else { return nil }
        let name = String(object[object.index(after: slash)...])
        guard slash != object.startIndex, !name.isEmpty else { return nil }
        self.init(
            kind: String(object[..<slash]), name: name,
            namespace: words.count == 3 ? words[2] : "default", path: path)
    }

    /// The text between `${` and `}`. It is also the name under which the value is bound.
    package var source: String {
        "\(kind)/\(name)" + (namespace == "default" ? "" : " in \(namespace)") + " \(path)"
    }

    /// The references in expected lines, each once, in order.
    package static func references(in lines: some Sequence<String>) -> [FieldReference] {
        var found: [FieldReference] = []
        for line in lines where line.contains("${") {
            for hole in (try? LinePattern(line))?.holes ?? [] {
                guard let reference = hole.reference, !found.contains(reference) else { continue }
                found.append(reference)
            }
        }
        return found
    }
}
