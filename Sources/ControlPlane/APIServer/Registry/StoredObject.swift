package import API
import Encoding
package import Etcd

/// An object as etcd stores it: a value tree without a resourceVersion. It is encoded only when a disk or `etcdctl get`
/// needs its bytes.
final class StoredObject: StoredPayload {
    let value: Value
    /// The size in bytes. It is exact near etcd's request limit, and otherwise an upper bound. It
    /// is computed once, because etcd reads it both to check a request and to store the record.
    package let byteCount: Int

    init(_ value: Value) {
        self.value = value
        let bound = value.byteBound()
        byteCount = bound < Self.exactFrom ? bound : Self.encoded(value).count
    }

    /// The object as protobuf in upstream's envelope. A kind without a protobuf schema, such as a custom resource, is
    /// encoded as JSON.
    package var bytes: [UInt8] { Self.encoded(value) }

    private static func encoded(_ value: Value) -> [UInt8] {
        let kind = GroupVersionKind(
            apiVersion: value["apiVersion"].string ?? "", kind: value["kind"].string ?? "")
        if let bytes = try? ProtobufCodec.encode(value, as: kind) { return bytes }
        return JSONWriter.compact(value)
    }

    /// `byteCount` is exact if the estimate reaches this many bytes, which is half of etcd's request limit.
    private static let exactFrom = 750_000

    /// The tree in `payload`, decoded if it comes from a disk; nil if the payload is not an object.
    static func value(of payload: any StoredPayload) -> Value? {
        if let object = payload as? StoredObject { return object.value }
        let bytes = payload.bytes
        // Protobuf begins with "k8s", JSON with a brace.
        if bytes.first == 0x7b { return try? JSONParser.parse(bytes) }
        guard let value = try? ProtobufCodec.decode(bytes) else { return nil }
        let kind = GroupVersionKind(
            apiVersion: value["apiVersion"].string ?? "", kind: value["kind"].string ?? "")
        // Decode with the schema to restore the zero values that protobuf omits and JSON includes.
        return (try? Schema.shared.decode(value, as: kind).value) ?? value
    }

    /// The tree as the API serves it: with the revision as its resourceVersion.
    static func served(_ value: Value, revision: Int64) -> Value {
        var value = value
        value["metadata"] = value["metadata"].settingResourceVersion(String(revision))
        return value
    }

    /// The tree as it is stored: without resourceVersion.
    static func stripped(_ value: Value) -> Value {
        guard value["metadata"]["resourceVersion"] != nil else { return value }
        var value = value
        value["metadata"] = value["metadata"].object.map {
            .object($0.keeping { !$0.hasSameBytes(as: "resourceVersion") })
        }
        return value
    }

    /// Whether both objects would be stored identically.
    static func areSame(_ left: Value, _ right: Value) -> Bool {
        left["metadata"]["resourceVersion"] == right["metadata"]["resourceVersion"]
            ? left == right : stripped(left) == stripped(right)
    }
}

extension APIServerProcess {
    /// Decodes a stored `payload`, for tools that read etcd without an API server.
    package static func object(storedAs payload: any StoredPayload) -> Value? {
        StoredObject.value(of: payload)
    }
}

/// The metadata fields that come before `resourceVersion`.
private let namesBeforeVersion = ["name", "generateName", "namespace", "selfLink", "uid"]

extension Value? {
    /// The metadata with its resourceVersion set. Like upstream, this places the field after the uid.
    fileprivate func settingResourceVersion(_ version: String) -> Value? {
        let metadata = self.object ?? Object()
        if metadata["resourceVersion"] != nil {
            var metadata = metadata
            metadata["resourceVersion"] = .string(version)
            return .object(metadata)
        }
        var members: [Object.Member] = []
        members.reserveCapacity(metadata.count + 1)
        var isPlaced = false
        for member in metadata {
            if !isPlaced, !namesBeforeVersion.contains(where: member.name.hasSameBytes(as:)) {
                members.append((name: "resourceVersion", value: .string(version)))
                isPlaced = true
            }
            members.append(member)
        }
        if !isPlaced { members.append((name: "resourceVersion", value: .string(version))) }
        return .object(Object(uniqueMembers: members))
    }

}
