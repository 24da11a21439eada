import API
import Encoding
import Simulation

/// One scalar value in a Kubernetes object, with the path to that value.
struct ObjectField: Hashable {
    /// One component of the path to a value.
    struct Link: Hashable {
        let key: String
        /// If the member is a list, the position of the item.
        var index: Int?
        /// The members that identify the item in its list, such as a variable's `name`.
        var identity: Value = [:]
    }

    var links: [Link]
    let value: Value

    var keys: [String] { links.map(\.key) }
    var key: String { links.last?.key ?? "" }
    var text: String { JSONPath.text(value) }

    /// The structural keys, which only contain other settings.
    static let frames = ["spec", "template", "jobTemplate", "containers", "metadata"]
    /// The lists whose item names matter only because other fields refer to them.
    private static let freelyNamed = [
        "containers", "initContainers", "ports", "volumeMounts", "volumes", "metadata",
    ]
    /// The lists whose items mean nothing without their name or key.
    private static let keyed = ["env", "matchExpressions", "taints", "tolerations"]
    private static let identifyingKeys = [
        "name", "key", "host", "path", "port", "type", "topologyKey",
    ]

    /// Returns the fields of `object` that a user can set. This leaves out `status`, and all
    /// metadata except labels and annotations.
    static func writable(in object: Value?) -> [ObjectField] {
        all(in: object).filter { field in
            guard field.keys[0] == "metadata" else {
                return !["apiVersion", "kind", "status"].contains(field.keys[0])
            }
            return ["labels", "annotations"].contains(field.keys[1])
        }.filter { !$0.key.contains(/^(kubectl|deployment)\.kubernetes\.io\/|\/metadata\.name$/) }
    }

    static func all(in object: Value?) -> [ObjectField] {
        (object.object ?? Object()).filter { $0.name != "managedFields" }.flatMap { key, value in
            guard let items = value.array else { return fields(of: value, behind: Link(key: key)) }
            return items.enumerated().flatMap { index, item in
                let identity = identity(of: item, inList: key, hasOthers: items.count > 1)
                return fields(of: item, behind: Link(key: key, index: index, identity: identity))
            }
        }
    }

    private static func fields(of value: Value, behind link: Link) -> [ObjectField] {
        guard value.object != nil else { return [ObjectField(links: [link], value: value)] }
        return all(in: value).map { ObjectField(links: [link] + $0.links, value: $0.value) }
    }

    private static func identity(of item: Value, inList list: String, hasOthers: Bool) -> Value {
        guard hasOthers || keyed.contains(list) else { return [:] }
        if let image = item["image"].string { return ["image": .string(repository(of: image))] }
        let key = identifyingKeys.first { key in
            item[key] != nil && (key != "name" || !freelyNamed.contains(list))
        }
        var identity: Value = [:]
        if let key { identity[key] = item[key] }
        return identity
    }

    /// Returns `image` without its tag.
    static func repository(of image: String) -> String { image.replacing(/:[^\/]*$/, with: "") }

    // MARK: - What the field is

    /// Whether the field is just the name of a container, a port or a volume. Any value then has the same effect.
    var isFreeName: Bool { key == "name" && Self.freelyNamed.contains(keys.dropLast().last ?? "") }

    /// Whether the field is the name or key of a list's item, such as a variable's name.
    var isKeyOfItem: Bool {
        links.count > 1 && Self.keyed.contains(keys[keys.count - 2])
            && links[links.count - 2].identity[key] != nil
    }

    /// Whether the field refers to `subject` by name, as `claimName` refers to a PersistentVolumeClaim.
    func refers(to subject: History.Subject) -> Bool {
        let place = keys.suffix(2).joined().lowercased()
        let kind = subject.kind == "PersistentVolumeClaim" ? "claim" : subject.kind.lowercased()
        return text == subject.name && !isFreeName && key.lowercased().hasSuffix("name")
            && (place.hasPart(kind) || place == "scaletargetrefname" && subject.hasPods)
    }

    /// The path to the smallest part of the object that a learner could leave out as a whole, such
    /// as a probe, a variable or one limit.
    var part: [Link] {
        let start = links.prefix { (Self.frames + ["initContainers"]).contains($0.key) }.count
        guard start < links.count else { return links }
        let depth =
            switch links[start].key {
            case "resources", "affinity": 3
            case "labels", "annotations", "data", "nodeSelector", "hard", "securityContext": 2
            default: 1
            }
        return Array(links.prefix(start + depth))
    }
}

extension [ObjectField.Link] {
    /// The path as a JSON pointer, such as `/spec/containers/0/image`.
    var pointer: String {
        map { link in
            "/" + link.key.replacing("~", with: "~0").replacing("/", with: "~1")
                + (link.index.map { "/\($0)" } ?? "")
        }.joined()
    }

    /// Returns a partial object that has `value` at this path, for use in a `Setting`.
    func pattern(_ value: Value = [:]) -> Value {
        reversed().reduce(value) { inner, link in
            var outer: Value = [:]
            outer[link.key] = inner.object == nil ? inner : link.identity.overlaid(with: inner)
            return outer
        }
    }

    /// The path up to and including the last link with one of `keys`; nil if there is none.
    func through(_ keys: String...) -> [ObjectField.Link]? {
        lastIndex { keys.contains($0.key) }.map { Array(self[...$0]) }
    }

    /// Returns the value at this path in `object`.
    func value(in object: Value?) -> Value? {
        reduce(object) { value, link in
            guard let index = link.index else { return value[link.key] }
            return value[link.key].array?.dropFirst(index).first
        }
    }
}

extension History.Subject {
    /// Whether the object is a pod or creates pods.
    var hasPods: Bool {
        ["Pod", "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob"].contains(
            kind)
    }
}
