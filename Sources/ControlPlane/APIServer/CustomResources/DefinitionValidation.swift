import API
import Kinds

/// Validates a CustomResourceDefinition, except for its schemas.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go.
enum DefinitionValidation {
    /// The annotation that records the approval of a definition in one of Kubernetes' own groups.
    static let approval = "api-approved.kubernetes.io"

    static let spec: FieldPath = "spec"

    @Findings
    static func problems(_ definition: CustomDefinition) -> [FieldError] {
        let spec = Field(definition.value)["spec"]
        // Older definitions could keep unknown fields. `v1` still has this field, but it must be false.
        let preserves = spec["preserveUnknownFields"]
        groupProblems(definition)
        spec["scope"].mustBeOneOf("Cluster", "Namespaced")
        if preserves.isTrue, definition.schemas.contains(where: \.hasDefaults) {
            preserves.invalid("must be false in order to use defaults in the schema")
        }
        versionProblems(definition)
        namesProblems(definition.requestedNames, "spec.names")
        partProblems(definition)
        if preserves.isTrue, spec["conversion"]["strategy"].text == "Webhook" {
            spec["conversion"]["strategy"].invalid(
                "must be None if spec.preserveUnknownFields is true")
        }
        conversionProblems(definition.value["spec"])
        if preserves.isTrue {
            preserves.invalid(
                "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in "
                    + "spec.versions[*].schema instead")
        }
        storageProblems(definition)
    }

    /// Checks that `status.storedVersions` includes the current storage version.
    private static func storageProblems(_ definition: CustomDefinition) -> [FieldError] {
        let stored = Field(definition.value)["status"]["storedVersions"]
        let current = definition.versions.last { $0["storage"].bool == true }
        let version = current["name"].string ?? ""
        if stored.isEmpty {
            return [
                stored.invalid("must have at least one stored version", showing: .null)
            ]
        }
        return version.isEmpty || stored.texts.contains(version)
            ? [] : [stored.invalid("must have the storage version \(version)")]
    }

    /// Checks the fields that are immutable once objects may exist.
    static func changes(_ new: CustomDefinition, old: CustomDefinition) -> [FieldError] {
        var errors: [FieldError] = []
        let spec = Field(new.value)["spec"]
        let before = old.value["spec"]
        if old.isEstablished {
            errors += spec["scope"].mustNotChange(from: before["scope"])
            errors += spec["names"]["kind"].mustNotChange(from: before["names"]["kind"])
        }
        errors += spec["group"].mustNotChange(from: before["group"])
        errors += spec["names"]["plural"].mustNotChange(from: before["names"]["plural"])
        let present = new.versions.compactMap { $0["name"].string }
        let stored = (new.value["status"]["storedVersions"].array ?? []).compactMap(\.string)
        for (index, version) in stored.enumerated() where !present.contains(version) {
            errors.append(
                .invalid(
                    FieldPath("status.storedVersions").index(index), .string(version),
                    "missing from spec.versions; \(version) was previously a storage version, and "
                        + "must remain in spec.versions until a storage migration ensures no data "
                        + "remains persisted in \(version) and removes \(version) from "
                        + "status.storedVersions"))
        }
        return errors
    }

    // MARK: - Names

    /// The name of a new definition must be `PLURAL.GROUP`.
    static func nameProblems(_ definition: CustomDefinition) -> [FieldError] {
        let wanted = "\(definition.requestedNames.plural).\(definition.group)"
        let metadata = Field(definition.value)["metadata"]
        return [metadata["generateName"], metadata["name"]]
            .filter { !$0.isEmpty && $0.text != wanted }
            .map { $0.invalid("must be spec.names.plural+\".\"+spec.group") }
    }

    /// Groups that only Kubernetes itself may define.
    static func isProtected(group: String) -> Bool {
        ["k8s.io", "kubernetes.io"].contains { group == $0 || group.hasSuffix(".\($0)") }
    }

    private static func groupProblems(_ definition: CustomDefinition) -> [FieldError] {
        let group = definition.group
        let path = spec.child("group")
        if group.isEmpty { return [.required(path)] }
        let problems = Names.dns1123Subdomain(group)
        if !problems.isEmpty { return problems.map { .invalid(path, .string(group), $0) } }
        if !group.contains(".") {
            return [
                .invalid(path, .string(group), "should be a domain with at least one dot")
            ]
        }
        guard isProtected(group: group) else { return [] }
        let approved = definition.value["metadata"]["annotations"][approval].string ?? ""
        let place = FieldPath("metadata.annotations").key(approval)
        let pull = "see https://github.com/kubernetes/enhancements/pull/1111"
        if approved.isEmpty {
            return [
                .required(
                    place,
                    "protected groups must have approval annotation \"\(approval)\", \(pull)")
            ]
        }
        let isURL = ["https://", "http://"].contains {
            approved.hasPrefix($0) && approved.count > $0.count
        }
        if isURL || approved.hasPrefix("unapproved") { return [] }
        return [
            .invalid(
                place, .string(approved),
                "protected groups must have approval annotation \"\(approval)\" with either a URL "
                    + "or a reason starting with \"unapproved\", \(pull)")
        ]
    }

    static func namesProblems(_ names: CustomNames, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        func label(_ name: String, _ path: FieldPath) {
            if name.isEmpty {
                errors.append(.required(path))
            } else {
                errors += Field(.string(name), path).mustObey(Names.dns1035Label)
            }
        }
        func labels(_ names: [String], _ path: FieldPath) {
            errors += Field(.array(names.map(Value.string)), path).items
                .flatMap { $0.mustObey(Names.dns1035Label) }
        }
        func mixed(_ name: String, _ path: FieldPath) {
            if name.isEmpty { return errors.append(.required(path)) }
            errors += Names.dns1035Label(name.lowercased()).map {
                .invalid(
                    path, .string(name), "may have mixed case, but should otherwise match: \($0)")
            }
        }
        label(names.plural, path.child("plural"))
        label(names.singular, path.child("singular"))
        mixed(names.kind, path.child("kind"))
        mixed(names.listKind, path.child("listKind"))
        labels(names.shortNames, path.child("shortNames"))
        if !names.kind.isEmpty, names.kind == names.listKind {
            errors.append(
                .invalid(
                    path.child("listKind"), .string(names.listKind),
                    "kind and listKind may not be the same"))
        }
        labels(names.categories, path.child("categories"))
        return errors
    }

    private static func conversionProblems(_ spec: Value?) -> [FieldError] {
        let path: FieldPath = "spec.conversion"
        let conversion = spec["conversion"]
        let webhook = conversion["webhook"]
        var errors = Field(conversion, path)["strategy"].mustBeOneOf("None", "Webhook")
        // The error paths follow upstream's internal type, which has no field `webhook`.
        let client = path.child("webhookClientConfig")
        let versions = path.child("conversionReviewVersions")
        let isWebhook = conversion["strategy"].string == "Webhook"
        switch (isWebhook, webhook["clientConfig"]) {
        case (true, nil):
            errors.append(.required(client, "required when strategy is set to Webhook"))
        case (true, let config?): errors += WebhookKinds.client(Field(config, client))
        case (false, nil): break
        case (false, _?):
            errors.append(
                .forbidden(client, "should not be set when strategy is not set to Webhook"))
        }
        let known = webhook["conversionReviewVersions"].array ?? []
        if isWebhook {
            errors +=
                known.isEmpty
                ? [.required(versions)]
                : WebhookKinds.reviewVersions(Field(.array(known), versions))
        } else if !known.isEmpty {
            errors.append(
                .forbidden(versions, "should not be set when strategy is not set to Webhook"))
        }
        return errors
    }
}
