import API

/// A path to a field of a schema: `.spec.color`, `.spec.labels['a.b']`.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go ValidFieldPath.
enum SchemaPath {
    /// Why a path does not refer to a field, in upstream's words.
    struct Problem: Error, CustomStringConvertible {
        let description: String
    }

    /// The schema of the field at `path`. `allowsKeys` lets the path refer to an entry of a map.
    static func find(
        _ path: String, in schema: StructuralSchema, allowsKeys: Bool = false
    ) -> Result<StructuralSchema, Problem> {
        var schema = schema
        var rest = Substring(path)
        while let first = rest.first {
            let name: Substring
            if first == "." {
                name = rest.dropFirst().prefix { $0 != "." && $0 != "[" }
                rest = rest.dropFirst(name.count + 1)
                if name.isEmpty, rest.isEmpty { return failure("unexpected end of JSON path") }
            } else if first == "[" {
                guard allowsKeys else { return failure("array notation is not allowed") }
                guard rest.hasPrefix("['"), let end = rest.firstRange(of: "']") else {
                    return failure("does not refer to a valid field")
                }
                name = rest[..<end.lowerBound].dropFirst(2)
                rest = rest[end.upperBound...]
            } else {
                let step = rest.prefix { $0 != "." && $0 != "[" }
                return failure("expected [ or . but got: \(step)")
            }
            if let member = schema.member(String(name)) {
                schema = member
            } else if case .any = schema.additional {
                schema = StructuralSchema([:])
            } else {
                return failure("does not refer to a valid field")
            }
        }
        return .success(schema)
    }

    private static func failure(_ text: String) -> Result<StructuralSchema, Problem> {
        .failure(Problem(description: text))
    }
}
