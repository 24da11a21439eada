import API
import Encoding

/// Objects sorted by name and found by bisection; the order is maintained on each change.
///
/// Controllers list after nearly every change: sorting a thousand pods each time would cost a
/// hundred times the change itself.
struct OrderedObjects<Kind: APIObject>: Sendable {
    /// Ascending; `objects[i]` is called `names[i]`.
    private var names: [NamespacedName] = []
    /// All objects in the order of namespace and name.
    private(set) var objects: [Kind] = []

    var count: Int { objects.count }

    subscript(name: NamespacedName) -> Kind? {
        let position = position(of: name)
        return has(name, at: position) ? objects[position] : nil
    }

    /// Adds an object; returns the one that it replaces.
    @_specialize(where Kind == Pod)
    mutating func put(_ object: Kind, _ name: NamespacedName) -> Kind? {
        let position = position(of: name)
        if has(name, at: position) { return exchange(&objects[position], with: object) }
        names.insert(name, at: position)
        objects.insert(object, at: position)
        return nil
    }

    /// Removes the object called `name`; nil if there is none.
    mutating func remove(_ name: NamespacedName) -> Kind? {
        let position = position(of: name)
        guard has(name, at: position) else { return nil }
        names.remove(at: position)
        return objects.remove(at: position)
    }

    /// The objects of one namespace, in the order of their names.
    func objects(in namespace: String) -> [Kind] {
        let first = position(of: NamespacedName(namespace: namespace, name: ""))
        let end = (first..<names.count).partitioningIndex { names[$0].namespace != namespace }
        if end - first == names.count { return objects }
        return first == end ? [] : Array(objects[first..<end])
    }

    private func has(_ name: NamespacedName, at position: Int) -> Bool {
        position < names.count && names[position] == name
    }

    /// The first position whose name is not before `name`.
    private func position(of name: NamespacedName) -> Int {
        names.withUnsafeBufferPointer { names in
            names.indices.partitioningIndex { !(names[$0] < name) }
        }
    }
}
