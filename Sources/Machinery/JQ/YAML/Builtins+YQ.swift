import API

/// The built-in functions that yq's prelude uses.
extension Builtins {
    mutating func addYQ() {
        add("_tag") {
            let tag = [
                "null": "null", "boolean": "bool", "string": "str", "array": "seq", "object": "map",
            ][$0.type]
            return .string(
                "!!" + (tag ?? ($0.json.allSatisfy { $0.isNumber || $0 == "-" } ? "int" : "float")))
        }
        add("_from_yaml") { try YAMLReader.documents($0.plain).first?.value ?? .null }
        add("_to_yaml") { .string(YAMLStyle().text(of: YAMLNode($0))) }
        table["_replace/2"] = { input, arguments in
            let text = try input.asText(
                "cannot substitute with \(input.type), can only substitute strings")
            guard let pattern = try? LinearPattern(arguments[0].plain) else {
                throw JQError("error parsing regexp: \(arguments[0].plain)")
            }
            return .string(pattern.replacing(in: text) { $0.expand(arguments[1].plain) })
        }
    }
}

extension JQValue {
    /// Applies an operator that behaves differently in yq than in jq. Returns nil if there is no difference.
    func combinedAsYQ(_ sign: Operator, _ other: JQValue) throws -> JQValue? {
        let areScalars = [self, other].allSatisfy {
            $0.items == nil && $0.members == nil && !$0.isNull
        }
        switch sign {
        case .equal, .unequal:
            guard areScalars else { return nil }
            let pattern = other.plain.map {
                $0 == "*"
                    ? ".*"
                    : $0 == "?"
                        ? "."
                        : $0.isASCII && ($0.isPunctuation || $0.isSymbol) && $0 != "_"
                            ? "\\\($0)" : String($0)
            }
            let isSame =
                try other.plain.contains(where: "*?".contains)
                ? LinearPattern("(?s)^\(pattern.joined())$").matches(plain) : plain == other.plain
            return .bool(isSame == (sign == .equal))
        case .add where items != nil && other.items == nil && !other.isNull:
            return JQValue((items ?? []) + [other])
        case .add where areScalars && (text != nil || other.text != nil):
            return .string(plain + other.plain)
        case .multiply where isNull || other.isNull: return isNull ? other : self
        default: return nil
        }
    }
}
