import API
import Encoding
import Kinds

/// Validates the versions of a CustomResourceDefinition.
///
/// If a field is equal in all versions, upstream moves the field into the spec and validates it there:
/// ```
/// versions: [{name: v1, schema: A, ...}]                        spec.validation.openAPIV3Schema
/// versions: [{name: v1, schema: A, ...}, {name: v2, schema: B}]
/// spec.versions[0].schema.openAPIV3Schema
/// ```
/// Upstream: kubernetes apiextensions-apiserver/pkg/apis/apiextensions/v1/conversion.go.
extension DefinitionValidation {
    /// The fields that all versions can share, and their paths in the spec when they are shared.
    private static let sharedPlaces = [
        "schema": "validation", "subresources": "subresources",
        "additionalPrinterColumns": "additionalPrinterColumns",
        "selectableFields": "selectableFields",
    ]

    private static func isShared(_ member: String, _ versions: [Value]) -> Bool {
        versions.allSatisfy { $0[member] == versions[0][member] }
    }

    /// The places where upstream validates `member`: once in the spec if it is shared, or else in
    /// each version.
    private static func parts(
        _ member: String, _ versions: [Value]
    ) -> [(version: Value, path: FieldPath)] {
        if let first = versions.first, isShared(member, versions) {
            return [(first, spec.child(sharedPlaces[member] ?? member))]
        }
        return versions.enumerated().map {
            ($0.element, spec.child("versions").index($0.offset).child(member))
        }
    }

    static func versionProblems(_ definition: CustomDefinition) -> [FieldError] {
        let path = spec.child("versions")
        let versions = definition.versions
        var errors: [FieldError] = []
        for (index, version) in versions.enumerated() {
            let place = path.index(index)
            let name = version["name"].string ?? ""
            errors += Field(.string(name), place.child("name")).mustObey(Names.dns1035Label)
            if let warning = version["deprecationWarning"].string {
                errors += warningProblems(
                    warning, isDeprecated: version["deprecated"].bool ?? false,
                    place.child("deprecationWarning"))
            }
            if version["schema"]["openAPIV3Schema"] == nil {
                errors.append(.required(place.child("schema").child("openAPIV3Schema")))
            }
        }
        let names = versions.map { $0["name"].string ?? "" }
        // Upstream's internal type also has the first version's name in the legacy field `spec.version`.
        if let first = names.first, !first.isEmpty {
            errors += Field(.string(first), spec.child("version")).mustObey(Names.dns1035Label)
        }
        if Set(names).count < names.count {
            errors.append(.invalid(path, shown(definition), "must contain unique version names"))
        }
        if versions.count(where: { $0["storage"].bool == true }) != 1 {
            errors.append(
                .invalid(
                    path, shown(definition),
                    "must have exactly one version marked as storage version"))
        }
        return errors
    }

    /// The versions as upstream's error messages show them, without the shared fields.
    private static func shown(_ definition: CustomDefinition) -> Value {
        let versions = definition.versions
        guard !versions.isEmpty else { return definition.value["spec"]["versions"] ?? .null }
        return .array(
            versions.map { version in
                var version = version
                for member in sharedPlaces.keys where isShared(member, versions) {
                    version[member] = nil
                }
                return GoStruct.shown(
                    version, as: "apiextensions/v1.CustomResourceDefinitionVersion")
            })
    }

    private static func warningProblems(
        _ warning: String, isDeprecated: Bool, _ path: FieldPath
    ) -> [FieldError] {
        func invalid(_ detail: String) -> [FieldError] {
            [.invalid(path, .string(warning), detail)]
        }
        if !isDeprecated { return invalid("can only be set for deprecated versions") }
        if warning.isEmpty { return invalid("must not be an empty string") }
        if warning.utf8.count > 256 { return invalid("must be <= 256 characters long") }
        guard let index = warning.unicodeScalars.firstIndex(where: { !GoText.isPrintable($0) })
        else {
            return []
        }
        return invalid(
            "must only contain printable UTF-8 characters; non-printable character found at index "
                + "\(warning.utf8.distance(from: warning.startIndex, to: index))")
    }

    // MARK: - What versions may share

    static func partProblems(_ definition: CustomDefinition) -> [FieldError] {
        let versions = definition.versions
        var errors: [FieldError] = []
        for (version, path) in parts("schema", versions) {
            guard let schema = version["schema"]["openAPIV3Schema"] else { continue }
            errors += SchemaRules.problems(
                schema, at: path.child("openAPIV3Schema"),
                hasStatus: version["subresources"]["status"] != nil)
        }
        for (version, path) in parts("subresources", versions) {
            guard let scale = version["subresources"]["scale"] else { continue }
            errors += scaleProblems(scale, path.child("scale"))
        }
        for (version, path) in parts("additionalPrinterColumns", versions) {
            let columns = version["additionalPrinterColumns"].array ?? []
            for (index, column) in columns.enumerated() {
                errors += columnProblems(column, path.index(index))
            }
        }
        // Upstream finds the schema only if it is at the same level as `selectableFields`: both in the spec, or both in
        // the version.
        let areShared = isShared("selectableFields", versions)
        let isBeside = areShared == isShared("schema", versions)
        for (version, path) in parts("selectableFields", versions) {
            guard let fields = version["selectableFields"].array else { continue }
            guard isBeside, let schema = version["schema"]["openAPIV3Schema"] else {
                errors.append(
                    .invalid(
                        path, "",
                        areShared
                            ? "may only be set when validations.schema is included"
                            : "may only be set when `version.schema.openAPIV3Schema` is not included"
                    ))
                continue
            }
            errors += selectableProblems(Field(.array(fields), path), StructuralSchema(schema))
        }
        return errors
    }

    private static func scaleProblems(_ scale: Value, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let places = [("specReplicasPath", ["spec"]), ("statusReplicasPath", ["status"])]
        for (name, roots) in places + [("labelSelectorPath", ["spec", "status"])] {
            let text = scale[name].string ?? ""
            if text.isEmpty {
                if name != "labelSelectorPath" { errors.append(.required(path.child(name))) }
                continue
            }
            let problems = pathProblems(text, path.child(name))
            errors += problems
            guard problems.isEmpty, !roots.contains(where: { text.hasPrefix(".\($0).") }) else {
                continue
            }
            let allowed =
                (roots.count > 1 ? "either " : "")
                + roots.map { ".\($0)" }
                .joined(separator: " or ")
            errors.append(
                .invalid(path.child(name), .string(text), "should be a json path under \(allowed)"))
        }
        return errors
    }

    private static func columnProblems(_ column: Value, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        if column["name"].string ?? "" == "" { errors.append(.required(path.child("name"))) }
        let types = ["boolean", "date", "integer", "number", "string"]
        let type = column["type"].string ?? ""
        let oneOfTypes = "must be one of \(types.joined(separator: ","))"
        if type.isEmpty {
            errors.append(.required(path.child("type"), oneOfTypes))
        } else if !types.contains(type) {
            errors.append(.invalid(path.child("type"), .string(type), oneOfTypes))
        }
        let formats = [
            "byte", "date", "date-time", "double", "float", "int32", "int64", "password",
        ]
        let format = column["format"].string ?? ""
        if !format.isEmpty, !formats.contains(format) {
            errors.append(
                .invalid(
                    path.child("format"), .string(format),
                    "must be one of \(formats.joined(separator: ","))"))
        }
        return errors + pathProblems(column["jsonPath"].string ?? "", path.child("JSONPath"))
    }

    private static func pathProblems(_ text: String, _ path: FieldPath) -> [FieldError] {
        if text.isEmpty { return [.required(path)] }
        return text.hasPrefix(".")
            ? [] : [.invalid(path, .string(text), "must be a simple json path starting with .")]
    }

    /// A selectable field must be a string, number or boolean.
    private static func selectableProblems(
        _ fields: Field, _ schema: StructuralSchema
    ) -> [FieldError] {
        let seen = Seen()
        return fields.items.flatMap { field -> [FieldError] in
            let path = field["jsonPath"]
            if path.isEmpty { return [path.required()] }
            let type: String
            switch SchemaPath.find(path.text, in: schema) {
            case .failure(let problem): return [path.invalid("is an invalid path: \(problem)")]
            case .success(let found): type = found.type
            }
            guard ["string", "boolean", "integer"].contains(type) else {
                return [
                    path.invalid(
                        "must point to a field of type string, boolean or integer. Enum string "
                            + "fields and strings with formats are allowed.")
                ]
            }
            return seen.mustBeNew(path)
        }
    }
}
