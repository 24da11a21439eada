import API
import Kinds

/// Validates a schema's merge extensions, such as `x-kubernetes-list-type`.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go.
enum MergeRules {
    static func problems(_ schema: Field) -> [FieldError] { map(schema) + list(schema) }

    @Findings
    private static func map(_ schema: Field) -> [FieldError] {
        let mapType = schema["x-kubernetes-map-type"]
        if mapType.isSet {
            mustBe("object", schema["type"], "x-kubernetes-map-type is specified")
            mapType.mayBeOneOf("atomic", "granular")
        }
    }

    @Findings
    private static func list(_ schema: Field) -> [FieldError] {
        let listType = schema["x-kubernetes-list-type"]
        let items = schema["items"]
        if listType.isSet {
            mustBe("array", schema["type"], "x-kubernetes-list-type is specified")
            listType.mayBeOneOf("atomic", "set", "map")
        }
        if listType.text == "set" { setItems(items) }
        let keys = schema["x-kubernetes-list-map-keys"]
        if listType.text != "map", !keys.isEmpty {
            let detail = "must be map if x-kubernetes-list-map-keys is non-empty"
            listType.isSet ? listType.invalid(detail) : listType.required(detail)
        }
        if listType.text == "map" { mapItems(items, keys) }
        if ["set", "map"].contains(listType.text), items["nullable"].value == true {
            items["nullable"].forbidden(
                "cannot be nullable when x-kubernetes-list-type is \(listType.text)")
        }
        if listType.text == "map" { keyValues(items, keys) }
    }

    private static func mustBe(_ wanted: String, _ type: Field, _ reason: String) -> [FieldError] {
        let detail = "must be \(wanted) if \(reason)"
        if type.isEmpty { return [type.required(detail)] }
        return type.text == wanted ? [] : [type.invalid(detail)]
    }

    /// Checks that a set's items are atomic, because they are compared as a whole.
    private static func setItems(_ items: Field) -> [FieldError] {
        let listType = items["x-kubernetes-list-type"]
        let wrong: Field
        switch items["type"].text {
        case "object" where items["x-kubernetes-map-type"].text != "atomic":
            wrong = items["x-kubernetes-map-type"]
        case "array" where listType.isSet && listType.text != "atomic": wrong = listType
        default: return []
        }
        // Upstream's error shows the list type, even if the invalid field is the map type.
        return [
            wrong.invalid(
                "must be atomic as item of a list with x-kubernetes-list-type=set",
                showing: listType.value ?? .null)
        ]
    }

    @Findings
    private static func mapItems(_ items: Field, _ keys: Field) -> [FieldError] {
        if keys.isEmpty { keys.required("must not be empty if x-kubernetes-list-type is map") }
        if !items.isSet {
            items.required("must have a schema if x-kubernetes-list-type is map")
        } else if items["type"].text != "object" {
            items["type"].invalid("must be object if parent array's x-kubernetes-list-type is map")
        } else {
            for key in keys.texts {
                let type = items["properties"].entry(key)["type"]
                if ["array", "object"].contains(type.text) {
                    type.invalid(
                        "must be a scalar type if parent array's x-kubernetes-list-type is map",
                        showing: "object")
                }
            }
            if Set(keys.texts).count < keys.texts.count {
                keys.invalid("must not contain duplicate entries")
            }
            if !keys.texts.allSatisfy({ items["properties"].entry($0).isSet }) {
                keys.invalid("entries must all be names of item properties")
            }
        }
    }

    /// Checks that no list item can lack a key: each key must be required or have a default, and must not be nullable.
    @Findings
    private static func keyValues(_ items: Field, _ keys: Field) -> [FieldError] {
        for key in keys.texts where items["properties"].entry(key).isSet {
            let property = items["properties"].entry(key)
            if !items["required"].texts.contains(key), !property["default"].isSet {
                property["default"].required(
                    "this property is in x-kubernetes-list-map-keys, so it must have a default or be "
                        + "a required property")
            }
            if property["nullable"].value == true {
                property["nullable"].forbidden(
                    "this property is in x-kubernetes-list-map-keys, so it cannot be nullable")
            }
        }
    }
}
