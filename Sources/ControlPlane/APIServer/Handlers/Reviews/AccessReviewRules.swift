import API
import Kinds

/// Validates SubjectAccessReviews and their variants.
///
/// Upstream: kubernetes pkg/apis/authorization/validation/validation.go.
enum AccessReviewRules {
    /// All problems of a review of this kind; none for a kind that asks nothing.
    ///
    /// `namespace` is that of the request's path.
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

    /// Exactly one thing is asked for: a resource or a path.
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

    /// A selector is one text or a list of requirements.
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

    /// A question has no name and no labels; `but` are the members that it may have.
    private static func metadata(of review: Value, but allowed: [String]) -> FieldErrorList {
        let metadata = review["metadata"].object ?? Object()
        // Clients may write what an object does not have as null or as nothing.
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
