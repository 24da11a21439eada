/// A typed view of a value tree. Reads and writes go directly to the tree.
///
/// ```swift
/// package struct PodSpec: ValueView {
///     package var value: Value
///     package init(_ value: Value) { self.value = value }
/// }
/// ```
/// `make generate` writes the accessors of the fields that `Scripts/generate/schema/views.txt` lists. The tree also
/// preserves the fields that have no accessor.
package protocol ValueView: Hashable, Sendable {
    var value: Value { get set }
    init(_ value: Value)
}

/// A view of a top-level API object, whose kind is served as a resource.
package protocol APIObject: ValueView {
    /// Where objects of this kind are served.
    static var resource: GroupVersionResource { get }
    static var kind: String { get }
    static var isNamespaced: Bool { get }
    /// Whether the change from `old` is only a heartbeat: a write made just to show that the writer is alive.
    func isHeartbeat(after old: Self) -> Bool
}

extension APIObject {
    package func isHeartbeat(after old: Self) -> Bool { false }

    package static var groupVersionKind: GroupVersionKind {
        GroupVersionKind(resource.groupVersion, kind: kind)
    }

    /// A new object of this kind with only a name.
    package init(namespace: String = "", name: String) {
        var metadata = ObjectMeta(.object(Object()))
        metadata.name = name
        if !namespace.isEmpty { metadata.namespace = namespace }
        self.init([
            "kind": .string(Self.kind),
            "apiVersion": .string(Self.resource.groupVersion.description),
            "metadata": metadata.value,
        ])
    }

    package var metadata: ObjectMeta {
        get { ObjectMeta(value["metadata"] ?? .object(Object())) }
        set { value["metadata"] = newValue.value }
    }

    package var namespacedName: NamespacedName {
        let metadata = metadata
        return NamespacedName(namespace: metadata.namespace, name: metadata.name)
    }
}

// MARK: - Reading and writing members by type

extension ValueView {
    package subscript(name: String) -> String? {
        get { value[name].string }
        set { value[name] = newValue.map(Value.string) }
    }
    package subscript(name: String) -> Int? {
        get { value[name].int }
        set { value[name] = newValue.map { .int(Int64($0)) } }
    }
    package subscript(name: String) -> Bool? {
        get { value[name].bool }
        set { value[name] = newValue.map(Value.bool) }
    }
    /// A string member. If the member is absent, reading it returns `fallback`.
    package subscript(name: String, default fallback: String) -> String {
        get { value[name].string ?? fallback }
        set { value[name] = newValue == fallback ? nil : .string(newValue) }
    }
    /// A string map, such as labels. Assigning an empty map removes the member.
    package subscript(name: String) -> [String: String] {
        get { value[name].stringMap ?? [:] }
        set { value[name] = newValue.isEmpty ? nil : Value(stringMap: newValue) }
    }
    package subscript(name: String) -> [String] {
        get { value[name].array?.compactMap(\.string) ?? [] }
        set { value[name] = newValue.isEmpty ? nil : .array(newValue.map(Value.string)) }
    }
    package subscript<View: ValueView>(name: String) -> View? {
        get { value[name].map { View($0) } }
        set { value[name] = newValue?.value }
    }
    /// A nested view that is never nil, such as `spec` and `status`.
    package subscript<View: ValueView>(name: String) -> View {
        get { View(value[name] ?? .object(Object())) }
        set { value[name] = newValue.value }
    }
    package subscript<View: ValueView>(name: String) -> [View] {
        get { value[name].array?.map { View($0) } ?? [] }
        set { value[name] = newValue.isEmpty ? nil : .array(newValue.map(\.value)) }
    }
}
