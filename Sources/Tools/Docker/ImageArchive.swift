import API
import ContainerRuntime
import Encoding
import Machine
import Simulation
import Userland

/// The tar file of `docker save` and `docker load`.
///
/// Differs: a saved image is its `manifest.json` and a `rootfs` directory, which only Kubarium can load.
enum ImageArchive {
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

    static func pack(_ image: Image) throws -> [UInt8] {
        var members = [
            TarArchive.Member(
                name: "manifest.json", kind: .file, content: JSONWriter.compact(describe(image)),
                mode: 0o644, modifiedSeconds: 0)
        ]
        for path in image.files.descendants(of: "/").map({ "/" + $0 }) {
            let status = try image.files.linkStat(path)
            let kind: TarArchive.Member.Kind =
                status.kind == .link
                ? .link(target: try image.files.readLink(path))
                : status.kind == .directory ? .directory : .file
            members.append(
                .init(
                    name: "rootfs" + path, kind: kind,
                    content: kind == .file ? try image.files.read(path) : [], mode: status.mode,
                    modifiedSeconds: 0, user: status.user, group: status.group))
        }
        return TarArchive(members: members).bytes
    }

    static func unpack(_ bytes: [UInt8], _ simulation: Simulation) throws -> Image {
        let members = TarArchive.read(bytes).archive.members
        guard let manifest = try? JSONParser.parse(members.first?.content ?? []),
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
        for member in members.dropFirst() {
            let path = String(member.name.trimmingPrefix("rootfs"))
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
