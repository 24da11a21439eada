import API
import Kinds

/// Validates SubjectAccessReviews and their variants.
///
/// Upstream: kubernetes pkg/apis/authorization/validation/validation.go.
enum AccessReviewRules {
    /// The validation errors of a review; empty for a kind that has no fields to validate.
    ///
    /// `namespace` is the namespace in the request's path.
    static func problems(of review: Value, kind: String, namespace: String) -> FieldErrorList {
        let spec = review["spec"]
        switch kind {
        case "SelfSubjectAccessReview": return subject(spec) + metadata(of: review, but: [])
        case "SubjectAccessReview":
            return subject(spec) + user(spec) + metadata(of: review, but: [])
        case "LocalSubjectAccessReview":
            return subject(spec) + user(spec) + metadata(of: review, but: ["namespace"])
                + only(in: namespace, spec)
        default: return []
        }
    }

    /// A review must specify either a resource or a non-resource path, but not both.
    private static func subject(_ spec: Value?) -> FieldErrorList {
        switch (spec["resourceAttributes"], spec["nonResourceAttributes"]) {
        case (nil, nil):
            return [
                .invalid(
                    "spec.resourceAttributes", .null,
                    "exactly one of nonResourceAttributes or resourceAttributes must be specified")
            ]
        case (_?, let path?):
            return [
                .invalid(
                    "spec.nonResourceAttributes", shown(path),
                    "cannot be specified in combination with resourceAttributes")
            ]
        case (let resource, _):
            return ["fieldSelector", "labelSelector"].flatMap {
                selector(resource[$0], "spec.resourceAttributes.\($0)")
            }
        }
    }

    private static func shown(_ path: Value) -> Value {
        GoStruct.shown(path, as: "authorization/v1.NonResourceAttributes")
    }

    /// A selector must be either a string or a list of requirements.
    private static func selector(_ selector: Value?, _ path: String) -> FieldErrorList {
        guard let selector else { return [] }
        let text = selector["rawSelector"].string ?? ""
        let hasRequirements = selector["requirements"].array?.isEmpty == false
        if !text.isEmpty, hasRequirements {
            return [
                .invalid(
                    FieldPath("\(path).rawSelector"), .string(text),
                    "may not specified at the same time as requirements")
            ]
        }
        guard text.isEmpty, !hasRequirements else { return [] }
        return [
            .required(
                FieldPath("\(path).requirements"),
                "when \(path) is specified, requirements or rawSelector is required")
        ]
    }

    private static func user(_ spec: Value?) -> FieldErrorList {
        guard spec["user"].string ?? "" == "", spec["groups"].array?.isEmpty ?? true else {
            return []
        }
        return [
            .invalid("spec.user", .string(""), "at least one of user or group must be specified")
        ]
    }

    /// A review must have empty metadata, except for the fields in `allowed`.
    private static func metadata(of review: Value, but allowed: [String]) -> FieldErrorList {
        let metadata = review["metadata"].object ?? Object()
        // Clients may send an unset field as null or as an empty value.
        let nothing: [Value] = [.null, "", 0, [:], []]
        let silent = allowed + ["creationTimestamp", "managedFields"]
        let others = metadata.filter { !nothing.contains($0.value) && !silent.contains($0.name) }
        guard !others.isEmpty else { return [] }
        let exception = allowed.isEmpty ? "" : " except for " + allowed.joined(separator: ", ")
        return [.invalid("metadata", .object(metadata), "must be empty\(exception)")]
    }

    /// A LocalSubjectAccessReview may ask only about its own namespace.
    private static func only(in namespace: String, _ spec: Value?) -> FieldErrorList {
        var problems: FieldErrorList = []
        if let resource = spec["resourceAttributes"] {
            let asked = resource["namespace"].string ?? ""
            if asked != namespace {
                problems.append(
                    .invalid(
                        "spec.resourceAttributes.namespace", .string(asked),
                        "must match metadata.namespace"))
            }
        }
        if let path = spec["nonResourceAttributes"] {
            problems.append(
                .invalid(
                    "spec.nonResourceAttributes", shown(path), "disallowed on this kind of request")
            )
        }
        return problems
    }
}
