package import API
import Encoding

/// Formats an object in the way that Go prints upstream's internal types. Those types have no JSON tags.
///
/// Some messages show a whole object, or a diff of two objects. For an internal type they show
/// every field, capitalized, even if it has its zero value:
/// ```
/// {"Key":"a","Operator":"Exists","Value":"b","Effect":"","TolerationSeconds":null}
/// ```
package enum GoStruct {
    package static func shown(_ value: Value?, as typeName: String) -> Value {
        guard let value, let type = Schema.shared.type(named: typeName) else { return .null }
        let renamed = renamed[typeName] ?? [:]
        var object = Object()
        for field in type.fields {
            object[renamed[field.name] ?? goName(field.name)] = shown(value[field.name], field)
        }
        if typeName == "core/v1.PodSpec" { moveHostFields(&object) }
        // In these internal types the metadata is inlined.
        if ["core/v1.PodTemplateSpec", "resource/v1.ResourceClaimTemplateSpec"].contains(typeName) {
            let spec = object["Spec"]
            object = value["metadata"].object ?? Object()
            object["Spec"] = spec
        }
        for move in moved[typeName] ?? [:] { put(move.key, behind: move.value, in: &object) }
        return .object(object)
    }

    /// The fields that have a different position in the internal type. Each maps to its predecessor in that type.
    private static let moved: [String: KeyValuePairs<String, String>] = [
        "core/v1.PodSpec": [
            "SetHostnameAsFQDN": "Subdomain", "PreemptionPolicy": "Priority",
            "Overhead": "RuntimeClassName",
        ],
        "autoscaling/v2.HPAScalingRules": [
            "SelectPolicy": "StabilizationWindowSeconds", "Policies": "SelectPolicy",
        ],
        "core/v1.PodSecurityContext": ["FSGroupChangePolicy": "FSGroup"],
        "apiextensions/v1.JSONSchemaProps": ["Nullable": "Type"],
        "core/v1.Volume": ["Quobyte": "RBD", "Projected": "PhotonPersistentDisk"],
        "core/v1.PersistentVolumeSpec": ["Quobyte": "RBD", "FlexVolume": "ISCSI"],
        "core/v1.ISCSIVolumeSource": ["SessionCHAPAuth": "DiscoveryCHAPAuth"],
        "core/v1.ISCSIPersistentVolumeSource": ["SessionCHAPAuth": "DiscoveryCHAPAuth"],
    ]

    /// Fields that have another name in the internal type.
    private static let renamed: [String: [String: String]] = {
        let iscsi = [
            "chapAuthDiscovery": "DiscoveryCHAPAuth", "chapAuthSession": "SessionCHAPAuth",
        ]
        let rbd = [
            "monitors": "CephMonitors", "image": "RBDImage", "pool": "RBDPool", "user": "RadosUser",
        ]
        return [
            "core/v1.AzureDiskVolumeSource": ["diskURI": "DataDiskURI"],
            "core/v1.GlusterfsPersistentVolumeSource": ["endpoints": "EndpointsName"],
            "core/v1.GlusterfsVolumeSource": ["endpoints": "EndpointsName"],
            "core/v1.ISCSIPersistentVolumeSource": iscsi, "core/v1.ISCSIVolumeSource": iscsi,
            "core/v1.PhotonPersistentDiskVolumeSource": ["pdID": "PdID"],
            "core/v1.RBDPersistentVolumeSource": rbd, "core/v1.RBDVolumeSource": rbd,
        ]
    }()

    private static func put(_ name: String, behind other: String, in object: inout Object) {
        guard let value = object[name] else { return }
        object[name] = nil
        var members = Array(object)
        let index = members.firstIndex { $0.name == other }.map { $0 + 1 } ?? members.count
        members.insert((name, value), at: index)
        object = Object(uniqueMembers: members)
    }

    /// The diff from `old` to `new`, for appending to a message; empty if they are equal.
    ///
    /// The diff omits the fields in `hidden`.
    static func difference(
        _ old: Value?, _ new: Value?, as typeName: String, hidden: Set<String> = []
    ) -> String {
        func text(_ value: Value?) -> String {
            var object = shown(value, as: typeName)
            for name in hidden { object[goName(name)] = nil }
            return String(decoding: JSONWriter.pretty(object, indent: 1), as: UTF8.self)
        }
        let diff = UnifiedDiff(from: text(old), to: text(new))
        return diff.isEmpty ? "" : "\n" + diff.text
    }

    private static func shown(_ value: Value?, _ field: FieldSchema) -> Value {
        switch (value, field.type) {
        case (.null?, _): return .null
        case (let value?, .object(let name)) where !name.hasPrefix("meta/"):
            return shown(value, as: name)
        case (let value?, .array(.object(let name))) where !name.hasPrefix("meta/"):
            return .array((value.array ?? []).map { shown($0, as: name) })
        case (let value?, .map(.object(let name))):
            return .object(
                Object(
                    uniqueMembers: (value.object ?? Object()).map {
                        (name: $0.name, value: shown($0.value, as: name))
                    }))
        case (let value?, .any) where field.message != nil: return choice(value, field)
        case (let value?, _): return value
        // An int-or-string field that is not a pointer in Go.
        case (nil, .intOrString) where field.isRequired || field.name == "targetPort": return 0
        // A nil pointer.
        case (nil, _) where field.zero == .kept: return .null
        case (nil, .object(let name)): return shown([:], as: name)
        case (nil, .string): return ""
        case (nil, .bool): return false
        case (nil, .int32), (nil, .int64): return 0
        default: return .null
        }
    }

    /// Formats a value that may be a JSON schema or something else (a list of schemas, or a boolean). The internal type
    /// has a separate field for each case.
    private static func choice(_ value: Value, _ field: FieldSchema) -> Value {
        func schema(_ value: Value) -> Value {
            shown(value, as: "apiextensions/v1.JSONSchemaProps")
        }
        let single = value.object == nil ? .null : schema(value)
        return switch field.message {
        case .schemaOrArray:
            ["Schema": single, "JSONSchemas": value.array.map { .array($0.map(schema)) } ?? .null]
        case .schemaOrBool: ["Allows": .bool(value != false), "Schema": single]
        case .empty, nil: value
        }
    }

    /// In the internal type, the host namespace fields belong to the pod's security context.
    private static func moveHostFields(_ spec: inout Object) {
        var context = Object()
        for name in [
            "HostNetwork", "HostPID", "HostIPC", "ShareProcessNamespace", "HostUsers",
        ] {
            context[name] = spec[name]
            spec[name] = nil
        }
        for member in spec["SecurityContext"].object ?? Object() {
            context[member.name] = member.value
        }
        spec["SecurityContext"] = .object(context)
        // This is a deprecated alias, which the internal type does not have.
        spec["ServiceAccount"] = nil
    }

    /// The name of the Go package that has the group's internal types.
    package static func package(of group: String) -> String {
        group.isEmpty ? "core" : String(group.prefix { $0 != "." })
    }

    private static let names = ["cephfs": "CephFS", "storageos": "StorageOS", "wwids": "WWIDs"]
    private static let acronyms = [
        "api", "aws", "cel", "csi", "dns", "fc", "fs", "gce", "grpc", "http", "ip", "iscsi", "nfs",
        "gmsa", "id", "iqn", "os", "pd", "rbd", "se", "ssl", "tcp", "tty", "uid", "url",
    ]

    /// Converts a JSON field name to its Go name: `clusterIP` to `ClusterIP`, `uid` to `UID`, `dnsPolicy` to
    /// `DNSPolicy`, `$ref` to `Ref`, and `x-kubernetes-list-type` to `XListType`.
    package static func goName(_ name: String) -> String {
        if let known = names[name] { return known }
        let parts = name.split { $0 == "-" || $0 == "$" }.map(String.init)
        if parts != [name] { return parts.filter { $0 != "kubernetes" }.map(goName).joined() }
        let word = name.prefix { $0.isLowercase }
        return acronyms.contains(String(word))
            ? word.uppercased() + name.dropFirst(word.count)
            : name.prefix(1).uppercased() + name.dropFirst()
    }
}
