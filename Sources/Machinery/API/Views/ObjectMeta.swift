/// What every object has: its names, versions, labels, annotations and owners.
package struct ObjectMeta: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    /// The owner that manages this object, if it has one.
    package var controller: OwnerReference? {
        value["ownerReferences"].array?.first { $0["controller"].bool == true }.map {
            OwnerReference($0)
        }
    }
    package var isBeingDeleted: Bool { deletionTimestamp != nil }

    /// Returns one label, without building the `labels` dictionary.
    package func label(_ key: String) -> String? { value["labels"][key].string }
    /// Returns one annotation, without building the `annotations` dictionary.
    package func annotation(_ key: String) -> String? { value["annotations"][key].string }
}

package struct OwnerReference: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    /// An owner reference that marks `owner` as the controller.
    package init<Owner: APIObject>(controller owner: Owner) {
        value = [
            "apiVersion": .string(Owner.resource.groupVersion.description),
            "kind": .string(Owner.kind), "name": .string(owner.metadata.name),
            "uid": .string(owner.metadata.uid), "controller": true, "blockOwnerDeletion": true,
        ]
    }
}
