import API
import Kinds

/// Validates the metadata of objects of every kind.
///
/// Upstream: kubernetes apimachinery/pkg/api/validation/objectmeta.go.
enum MetadataRules {
    private static let metadata = FieldPath("metadata")
    /// The maximum total size of an object's annotations, in bytes. Source: `TotalAnnotationSizeLimitB`.
    private static let annotationBytesMax = 256 * 1024
    /// The maximum length of a field manager's name, in bytes. Source: `FieldManagerMaxLength`.
    static let managerBytesMax = 128

    static func problems(
        _ object: Value, strategy: any Strategy, isNamespaced: Bool
    ) -> FieldErrorList {
        let meta = ObjectMeta(object["metadata"] ?? .object(Object()))
        var errors = base(meta, strategy)
        if meta.name.isEmpty {
            errors.append(
                .required(metadata.child("name"), "name or generateName is required"))
        } else {
            errors += strategy.nameProblems(meta.name, isPrefix: false).map {
                .invalid(metadata.child("name"), .string(meta.name), $0)
            }
        }
        return errors + common(meta) + finalizers(meta, strategy)
    }

    /// `generateName` stays in the object, so it is validated too.
    private static func base(_ meta: ObjectMeta, _ strategy: any Strategy) -> FieldErrorList {
        guard let base = meta.generateName, !base.isEmpty else { return [] }
        return strategy.nameProblems(base, isPrefix: true).map {
            .invalid(metadata.child("generateName"), .string(base), $0)
        }
    }

    private static func generation(_ meta: ObjectMeta) -> FieldErrorList {
        Field(meta.value["generation"], metadata.leaf("generation")).mustNotBeNegative()
    }

    private static func finalizers(_ meta: ObjectMeta, _ strategy: any Strategy) -> FieldErrorList {
        if strategy.allowsPlainFinalizers { return [] }
        return Field(meta.value["finalizers"], metadata.leaf("finalizers")).items
            .flatMap { $0.mustBeFinalizer() }
    }

    static func updateProblems(
        _ object: Value, old: Value, strategy: any Strategy
    ) -> FieldErrorList {
        let meta = ObjectMeta(object["metadata"] ?? .object(Object()))
        let before = ObjectMeta(old["metadata"] ?? .object(Object()))
        var errors = base(meta, strategy)
        func immutable(_ name: String) {
            let new = meta.value[name]
            guard new != before.value[name] else { return }
            errors.append(
                .invalid(metadata.child(name), new ?? .null, "field is immutable"))
        }
        for name in ["name", "namespace", "uid", "creationTimestamp"] { immutable(name) }
        for name in ["deletionTimestamp", "deletionGracePeriodSeconds"] { immutable(name) }
        if before.isBeingDeleted {
            let added = meta.finalizers.filter { !before.finalizers.contains($0) }
            if !added.isEmpty {
                let shown = added.map { "\"\($0)\"" }.joined(separator: ", ")
                errors.append(
                    .forbidden(
                        metadata.leaf("finalizers"),
                        "no new finalizers can be added if the object is being deleted, "
                            + "found new finalizers []string{\(shown)}"))
            }
        }
        return errors + common(meta) + finalizers(meta, strategy)
    }

    private static func common(_ meta: ObjectMeta) -> FieldErrorList {
        var errors = generation(meta)
        errors += labelProblems(meta.value["labels"], metadata.leaf("labels"))
        errors += annotationProblems(meta.value["annotations"], metadata.leaf("annotations"))
        errors += ownerProblems(meta.ownerReferences, metadata.leaf("ownerReferences"))
        for (index, entry) in (meta.value["managedFields"].array ?? []).enumerated()
        where entry["manager"].string?.utf8.count ?? 0 > managerBytesMax {
            let path = metadata.child("managedFields").index(index).child("manager")
            errors.append(.tooLong(path, limit: managerBytesMax))
        }
        for finalizer in meta.finalizers {
            errors += Names.qualifiedName(finalizer).map {
                .invalid(metadata.leaf("finalizers"), .string(finalizer), $0)
            }
        }
        return errors
    }

    /// Validates labels. As in upstream, each error has the path of the whole map and shows the invalid key or value.
    static func labelProblems(_ labels: Value?, _ path: FieldPath) -> FieldErrorList {
        var errors: FieldErrorList = []
        for (key, value) in (labels.object ?? Object()).sorted {
            guard let value = value.string else { continue }
            errors += Names.qualifiedName(key).map { .invalid(path, .string(key), $0) }
            errors += Names.labelValue(value).map { .invalid(path, .string(value), $0) }
        }
        return errors
    }

    private static func annotationProblems(
        _ annotations: Value?, _ path: FieldPath
    ) -> FieldErrorList {
        var errors: FieldErrorList = []
        var size = 0
        for (key, value) in (annotations.object ?? Object()).sorted {
            guard let value = value.string else { continue }
            if !Names.qualifiedName(key).isEmpty {
                errors += Names.qualifiedName(key.lowercased()).map {
                    .invalid(path, .string(key), $0)
                }
            }
            size += key.utf8.count + value.utf8.count
        }
        if size > annotationBytesMax { errors.append(.tooLong(path, limit: annotationBytesMax)) }
        return errors
    }

    /// Validates owner references. As in upstream, the errors do not say which reference is invalid.
    private static func ownerProblems(
        _ owners: [OwnerReference], _ path: FieldPath
    ) -> FieldErrorList {
        var errors: FieldErrorList = []
        var controller: OwnerReference?
        for owner in owners {
            if owner.apiVersion.isEmpty {
                errors.append(
                    .invalid(path.child("apiVersion"), "", "version must not be empty"))
            }
            for name in ["kind", "name", "uid"] where owner.value[name].string ?? "" == "" {
                errors.append(
                    .invalid(path.child(name), "", "must not be empty"))
            }
            guard owner.controller == true else { continue }
            if let first = controller {
                errors.append(
                    .invalid(
                        FieldPath("metadata.ownerReferences"), .array(owners.map(\.value)),
                        "Only one reference can have Controller set to true. "
                            + "Found \"true\" in references for \(first.kind)/\(first.name) and "
                            + "\(owner.kind)/\(owner.name)"))
            } else {
                controller = owner
            }
        }
        return errors
    }

    /// - Throws: 400 if an object and the request path name different namespaces.
    static func requireNamespace(_ named: String, is path: String) throws(Status) {
        guard named.isEmpty || named == path else {
            throw .badRequest(
                "the namespace of the provided object does not match the namespace sent on the request"
            )
        }
    }
}
