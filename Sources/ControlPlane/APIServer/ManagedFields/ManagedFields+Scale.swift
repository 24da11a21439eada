import API

/// Tracks the owner of the replicas when an object is written through `scale`.
///
/// ```
///   a: spec.replicas, spec.template     scaled by s to another number     a: spec.template
///                                                                         s: spec.replicas
///                                       scaled by s to the same number    a: spec.template
///                                                                         a: spec.replicas
///                                       scaled to 0                       a: spec.template
/// ```
/// Upstream tracks the fields of the Scale, and copies the result to the object. The Scale has a different API version
/// than the object. A manager that updates both the object and its Scale therefore gets two entries. A manager that
/// applies both gets one entry, because the version of an Apply entry is ignored. A Scale with 0 replicas omits the
/// field. If no manager owns the replica count, the writer gets no entry.
///
/// Upstream: kubernetes apimachinery/pkg/util/managedfields/scalehandler.go.
extension ManagedFields {
    /// Updates the owner of the replica count, which is at `path`. `writer` is nil if the count does not change.
    mutating func scale(by writer: Entry?, _ path: [String], to count: Int) {
        let replicas = path.reversed().reduce(FieldSet.leaf) { inner, name in
            var outer = FieldSet()
            outer["f:" + name] = inner
            return outer
        }
        let owners = entries.filter { !$0.fields.intersection(replicas).isEmpty }
        if owners.isEmpty { return }
        for index in entries.indices where writer != nil || !entries[index].isApply {
            entries[index].fields = entries[index].fields.subtracting(replicas)
        }
        let next = writer.map { count == 0 ? [] : [$0] } ?? owners.filter { !$0.isApply }
        for var entry in next {
            entry.fields = replicas
            entry.time = ""
            entries.append(entry)
        }
        entries.removeAll(where: \.isEmpty)
    }
}
