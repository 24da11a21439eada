import API
import ContainerRuntime
import Encoding
import Machine
import Simulation
import Userland

/// Writes the default tar format of `podman save`, and reads every format that `load` accepts.
///
/// Differs: a saved image has one layer, and only Kubarium can load it.
/// Without `--format oci-archive`, `podman save` writes a `manifest.json` and a `rootfs` directory.
enum ImageArchive {
    private static let folder = "rootfs/"

    /// The image as `docker inspect` shows it.
    static func describe(_ image: Image) -> Value {
        let config = image.config
        return [
            "Id": .string(image.digest),
            "RepoTags": [.string(ImageReference.familiar(image.reference.description))],
            "Size": Value(count: image.sizeBytes),
            "Config": [
                "User": .string(config.user),
                "ExposedPorts": .object(Object(config.ports.map { ("\($0)/tcp", [:]) })),
                "Env": Value(texts: config.environment.map { "\($0)=\($1)" }),
                "Entrypoint": Value(texts: config.entrypoint), "Cmd": Value(texts: config.command),
                "WorkingDir": .string(config.workingDirectory),
                "Labels": Value(stringMap: config.labels),
                "StopSignal": .string(String(config.stopSignal.rawValue)),
            ],
        ]
    }

    /// The archive's metadata: everything except the files.
    static func manifest(of image: Image) -> Value {
        var manifest = describe(image)
        manifest["History"] = .array(
            image.history.map {
                ["CreatedBy": .string($0.instruction), "Size": Value(count: $0.sizeBytes)]
            })
        return manifest
    }

    static func pack(_ image: Image) throws -> [UInt8] {
        let head = TarArchive.Member(
            name: "manifest.json", kind: .file, content: JSONWriter.compact(manifest(of: image)),
            mode: 0o644, modifiedSeconds: 0)
        return TarArchive(members: try [head] + files(of: image, in: folder)).bytes
    }

    /// The image's files as archive members. `prefix` replaces the leading slash of each path.
    static func files(of image: Image, in prefix: String) throws -> [TarArchive.Member] {
        var members: [TarArchive.Member] = []
        for path in image.files.descendants(of: "/").map({ "/" + $0 }) {
            let status = try image.files.linkStat(path)
            let kind: TarArchive.Member.Kind =
                status.kind == .link
                ? .link(target: try image.files.readLink(path))
                : status.kind == .directory ? .directory : .file
            members.append(
                .init(
                    name: prefix + path.dropFirst(), kind: kind,
                    content: kind == .file ? try image.files.read(path) : [], mode: status.mode,
                    modifiedSeconds: 0, user: status.user, group: status.group))
        }
        return members
    }

    /// Reads this format, or that of `OCIArchive`.
    static func unpack(_ bytes: [UInt8], _ simulation: Simulation) throws -> Image {
        let members = TarArchive.read(bytes).archive.members
        let oci = OCIArchive.parts(of: members)
        let (manifest, files) =
            oci ?? (try? JSONParser.parse(members.first?.content ?? []), Array(members.dropFirst()))
        guard let manifest,
            let config = manifest["Config"],
            let reference = manifest.texts("RepoTags").first.flatMap(ImageReference.init)
        else {
            throw AppletFailure("this file was not written by Kubarium's docker save")
        }
        var image = Image(
            reference, sizeBytes: Int(UInt32(clamping: manifest["Size"].int ?? 0)),
            files: FileSystem(simulation))
        image.digest = manifest.text("Id")
        image.config = .init(
            environment: Environment(config.texts("Env").compactMap { $0.halves(at: "=") }),
            entrypoint: config.texts("Entrypoint"), command: config.texts("Cmd"),
            workingDirectory: config.text("WorkingDir"), user: config.text("User"),
            labels: config["Labels"].stringMap ?? [:],
            stopSignal: Int(config.text("StopSignal")).flatMap(Signal.init) ?? .terminate)
        image.config.ports =
            config["ExposedPorts"].object?.compactMap { Int($0.name.dropLast(4)) } ?? []
        image.history = (manifest["History"]?.array ?? []).map {
            Image.Step(instruction: $0.text("CreatedBy"), sizeBytes: Int($0["Size"].int ?? 0))
        }
        for member in files {
            let path = "/" + member.name.trimmingPrefix(oci == nil ? folder : "")
            if case .link(let target) = member.kind {
                try image.files.link(path, to: target)
                continue
            }
            try member.kind == .directory
                ? image.files.makeDirectory(path, mode: member.mode)
                : image.files.write(path, member.content, mode: member.mode)
            try image.files.setOwner(path, user: member.user, group: member.group)
        }
        return image
    }
}
