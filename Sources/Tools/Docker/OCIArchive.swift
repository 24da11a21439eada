import API
import ContainerRuntime
import Digests
import Encoding
import Userland

/// The tar file of `docker save` and of `podman save --format oci-archive`: blobs that are named after their digests.
///
/// ```
///   index.json ──▶ manifest ──▶ configuration
///                          └──▶ one layer, a tar file of all the image's files
/// ```
/// Source: OCI Image Format Specification, "Image Layout".
enum OCIArchive {
    private static let mediaType = "application/vnd.oci.image."

    /// - Parameter forDocker: Whether to add `manifest.json` and `repositories`, as Docker does since release 25.
    static func pack(_ image: Image, forDocker: Bool) throws -> [UInt8] {
        var members = [file("oci-layout", JSONWriter.compact(["imageLayoutVersion": "1.0.0"]))]
        func blob(_ content: [UInt8], of type: String) -> Value {
            let hash = Digest.sha256.hex(content)
            members.append(file("blobs/sha256/" + hash, content))
            return [
                "mediaType": .string(mediaType + type), "digest": .string("sha256:" + hash),
                "size": Value(count: content.count),
            ]
        }
        let files = try ImageArchive.files(of: image, in: "")
        let layer = blob(TarArchive(members: files).bytes, of: "layer.v1.tar")
        let configuration = blob(
            JSONWriter.compact(ImageArchive.manifest(of: image)), of: "config.v1+json")
        var manifest = blob(
            JSONWriter.compact(["schemaVersion": 2, "config": configuration, "layers": [layer]]),
            of: "manifest.v1+json")
        manifest["annotations"] = [
            "org.opencontainers.image.ref.name": .string(image.reference.description)
        ]
        let index = JSONWriter.compact(["schemaVersion": 2, "manifests": [manifest]])
        members.append(file("index.json", index))
        if forDocker { members += dockerFiles(image.reference, configuration, layer) }
        return TarArchive(members: members).bytes
    }

    /// The metadata files that Docker's own format uses to list an image's blobs.
    private static func dockerFiles(_ name: ImageReference, _ configuration: Value, _ layer: Value)
        -> [TarArchive.Member]
    {
        let entry: Value = [
            "Config": .string(path(of: configuration)),
            "RepoTags": [.string(ImageReference.familiar(name.description))],
            "Layers": [.string(path(of: layer))],
        ]
        let hash = String(layer.text("digest").trimmingPrefix("sha256:"))
        var repositories: Value = [:]
        repositories[ImageReference.familiar(name.repository)] = Value(stringMap: [name.tag: hash])
        return [
            file("manifest.json", JSONWriter.compact([entry])),
            file("repositories", JSONWriter.compact(repositories)),
        ]
    }

    private static func path(of descriptor: Value?) -> String {
        "blobs/" + (descriptor?.text("digest") ?? "").replacing(":", with: "/")
    }

    /// The image's configuration and files; nil if `members` are not an OCI archive.
    static func parts(of members: [TarArchive.Member]) -> (Value?, [TarArchive.Member])? {
        func content(_ name: String) -> [UInt8] { members.first { $0.name == name }?.content ?? [] }
        func blob(_ descriptor: Value?) -> [UInt8] { content(path(of: descriptor)) }
        guard let index = try? JSONParser.parse(content("index.json")),
            let manifest = try? JSONParser.parse(blob(index["manifests"]?.array?.first))
        else { return nil }
        return (
            try? JSONParser.parse(blob(manifest["config"])),
            TarArchive.read(blob(manifest["layers"]?.array?.first)).archive.members
        )
    }

    private static func file(_ name: String, _ content: [UInt8]) -> TarArchive.Member {
        TarArchive.Member(
            name: name, kind: .file, content: content, mode: 0o644, modifiedSeconds: 0)
    }
}
