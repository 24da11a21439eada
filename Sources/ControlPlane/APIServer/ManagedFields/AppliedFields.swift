import API
import Encoding

extension FieldSet {
    /// The fields that `value` sets. A manager that applies `value` owns these fields.
    ///
    /// ```yaml
    /// spec: {replicas: 2, template: {spec: {containers: [{name: c, image: nginx}]}}}
    /// ```
    /// sets `spec.replicas`, the container `c` and its name and image, but not `spec`: entries of
    /// maps and lists have owners, structs do not.
    ///
    /// Upstream: sigs.k8s.io/structured-merge-diff typed/tofieldset.go.
    init(of value: Value, _ shape: MergeShape) {
        self.init()
        guard shape.isContainer(value) else {
            isMember = !value.isEmptyContainer || shape.isReplacedWhole
            return
        }
        for (name, inner) in value.object?.searchable ?? Object() {
            let member = shape.member(name) ?? MergeMember(.untyped)
            var fields = FieldSet(of: inner, member.shape)
            if !member.isNamed || inner.isNull || inner.object?.isEmpty == true {
                fields.isMember = true
            }
            if !fields.isEmpty { self["f:" + name] = fields }
        }
        let items = value.array ?? []
        let named = zip(shape.itemNames(items), items).compactMap { name, item in
            name.map { ($0, item) }
        }
        // Sort by name, so that each field can simply be appended.
        for (name, item) in named.sorted(by: { $0.0.precedesByBytes($1.0) }) {
            var fields = FieldSet(of: item, shape.item)
            fields.isMember = true
            self[name] = fields
        }
    }

    /// Returns this set with each field's parent structs added. For example, `spec` is added for `spec.replicas`.
    ///
    /// Upstream: sigs.k8s.io/structured-merge-diff fieldpath/set.go EnsureNamedFieldsAreMembers.
    func withStructs(_ shape: MergeShape) -> FieldSet {
        var result = FieldSet(isMember: isMember)
        for child in children {
            var inner = child.set.withStructs(shape.part(child.name))
            if child.name.hasPrefix("f:"),
                shape.member(String(child.name.dropFirst(2)))?.isNamed == true
            {
                inner.isMember = true
            }
            result[child.name] = inner
        }
        return result
    }
}

extension MergeShape {
    /// Whether a value of this shape is replaced as a whole. Such a value has an owner even if it is empty.
    fileprivate var isReplacedWhole: Bool {
        switch self {
        case .scalar, .whole, .list(.position, _), .untyped: true
        case .object, .map, .list: false
        }
    }
}

extension Value {
    /// Whether the value is an empty container, or null in place of a container.
    fileprivate var isEmptyContainer: Bool {
        switch self {
        case .null: true
        case .array(let items): items.isEmpty
        case .object(let object): object.isEmpty
        default: false
        }
    }
}

extension Value {
    /// The value without the fields in `fields` and their descendants.
    ///
    /// Containers that become empty are also removed. Upstream: sigs.k8s.io/structured-merge-diff
    /// typed/remove.go.
    func removing(_ fields: FieldSet, _ shape: MergeShape) -> Value {
        guard !fields.children.isEmpty, shape.isContainer(self) else { return self }
        if let object {
            var kept: [Object.Member] = []
            for (name, value) in object {
                let set = fields["f:" + name]
                if set?.isMember == true { continue }
                guard let set else {
                    kept.append((name: name, value: value))
                    continue
                }
                let rest = value.removing(set, shape.member(name)?.shape ?? .untyped)
                if rest.isEmptyContainer, !value.isEmptyContainer { continue }
                kept.append((name: name, value: rest))
            }
            return .object(Object(uniqueMembers: kept))
        }
        var kept: [Value] = []
        let items = array ?? []
        for (name, item) in zip(shape.itemNames(items), items) {
            guard let name, let set = fields[name] else {
                kept.append(item)
                continue
            }
            if !set.isMember { kept.append(item.removing(set, shape.item)) }
        }
        return .array(kept)
    }
}
