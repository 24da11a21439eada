import API
import ContainerRuntime
import Encoding
import Machine
import PKI
import Userland

/// The definition of one repository's image. A list of words is written as one string.
///
/// | field | meaning |
/// | --- | --- |
/// | `from` | the row from which this row inherits fields; a row named `.x` exists only to be inherited from |
/// | `base` | `busybox`, `alpine`, `debian` or `scratch`; a tag with `alpine` turns Debian into Alpine |
/// | `is` | a few words for `docs/reference/images.md` |
/// | `mb` | the download size |
/// | `tags`, `variants` | see `TagSet`; the variant `N` is any number |
/// | `never` | patterns of the tags that `tags` and `variants` allow, but that were never published |
/// | `when` | field overrides for one tag, or for all tags that match a pattern written after `~` |
/// | `bin`, `tools` | built-in programs, as `NAME` in `/usr/bin` or as `PATH=PROGRAM` |
/// | `lacks` | programs that only the real image has; running one gives an error that names it |
/// | `files`, `dirs`, `links`, `setuid`, `passwd`, `group`, `certificate` | the file system |
/// | `owned` | directories, each with its owner, group and mode, as in `/data: redis 999 755` |
/// | `entrypoint`, `cmd`, `env`, `workdir`, `user`, `ports`, `volumes` | as in a Dockerfile |
/// | `wants` | the environment variables that the container needs in order to start |
/// | `server`, `steps` | a built-in program, and the startup steps of the real server; see `StartUpStep` |
/// | `start` | a script that runs first |
/// | `serves` | for each path pattern, the script that answers matching requests on `ports`; see `CGIServer` |
///
/// In all texts, `%VERSION%`, `%TAG%` and `%NAME%` are replaced by the pulled image's version, tag and name.
struct ImageRow {
    var fields: Value

    var tags: TagSet {
        TagSet(
            versions: fields["tags"] == nil ? ["latest"] : words("tags"),
            variants: words("variants"))
    }

    func words(_ name: String) -> [String] {
        fields[name].array?.map(GoText.plain)
            ?? fields.text(name).split(whereSeparator: \.isWhitespace).map(String.init)
    }

    private func pairs(_ name: String) -> [(String, String)] {
        fields[name].object?.map { ($0, GoText.plain($1)) } ?? []
    }

    private var hasScripts: Bool { fields["start"] ?? fields["serves"] != nil }

    /// Builds the image `reference`; nil if the tag does not exist.
    func image(_ reference: ImageReference, on bases: BaseImages) throws -> Image? {
        let isUnpublished = words("never").contains {
            (try? LinearPattern($0))?.matches(reference.tag) == true
        }
        // If the name has a digest, the tag is ignored.
        guard
            let version = (isUnpublished ? nil : tags.version(of: reference.tag))
                ?? reference.digest.flatMap({ _ in tags.version(of: "") })
        else { return nil }
        let text = JSONWriter.text(fields(for: reference.tag))
            .replacing("%VERSION%", with: version).replacing("%TAG%", with: reference.tag)
            .replacing("%NAME%", with: Path.name(reference.repository))
        let row = ImageRow(fields: try JSONParser.parse(text))
        let files =
            switch fields.text("base") {
            case "busybox": bases.busybox
            case "scratch": try bases.bare(programs: [])
            case "debian" where !reference.tag.contains("alpine"): bases.debian
            default: bases.alpine
            }
        try row.layOut(files)
        return Image(
            reference, sizeBytes: Int(((fields["mb"]?.real ?? 20) * 1e6).rounded()),
            config: row.config, files: files)
    }

    /// The row's fields, merged with the fields of each `when` entry that applies to `tag`.
    func fields(for tag: String) -> Value {
        (fields["when"].object?.map { ($0, $1) } ?? []).filter { key, _ in
            key.hasPrefix("~")
                ? (try? LinearPattern(String(key.dropFirst())))?.matches(tag) == true : key == tag
        }.reduce(fields) { $0.overlaid(with: $1.1) }
    }

    private var config: Image.Config {
        var config = Image.Config(
            entrypoint: hasScripts && fields["cmd"] == nil
                ? ["/usr/local/bin/start"] : words("entrypoint"), command: words("cmd"),
            workingDirectory: fields.text("workdir"), user: fields.text("user"))
        config.environment.merge(Environment(pairs("env")))
        config.ports = words("ports").compactMap { Int($0) }
        config.volumes = words("volumes")
        return config
    }

    private func layOut(_ files: FileSystem) throws {
        for path in words("dirs") {
            try files.makeDirectory(path, withParents: true)
            try files.setMode(path, 0o777)
        }
        for word in words("bin") + words("tools") {
            let (path, program) = word.halves(at: "=") ?? (word, Path.name(word))
            try files.put(
                path.hasPrefix("/") ? path : "/usr/bin/" + path, "#!program \(program)\n",
                mode: 0o755)
        }
        for name in words("lacks") {
            try files.put(
                "/usr/bin/" + name,
                "#!/bin/sh\necho '\(name): not supported by Kubarium' >&2\nexit 127\n", mode: 0o755)
        }
        for (path, text) in pairs("files") + scripts {
            try files.put(path, text, mode: text.hasPrefix("#!") ? 0o755 : 0o644)
        }
        for (path, target) in pairs("links") { try files.link(path, to: target) }
        for path in words("setuid") { try files.setMode(path, 0o4755) }
        for table in ["passwd", "group"] {
            for line in fields.texts(table) {
                try files.append("/etc/" + table, (line + "\n").bytes)
            }
        }
        for (path, text) in pairs("owned") {
            let words = text.parts(between: " ")
            guard words.count == 3, let owner = UserDatabase(files).user(words[0]),
                let group = Int(words[1]), let mode = UInt16(words[2], radix: 8)
            else { throw FileError.invalid }
            try files.makeDirectory(path, withParents: true)
            try files.setOwner(path, user: owner.id, group: group)
            try files.setMode(path, mode)
        }
        if let steps = fields["steps"], steps.object != nil {
            try files.put(StartUp.directory + "/" + fields.text("server"), JSONWriter.text(steps))
        }
        for path in words("certificate") {
            let identity = try PublicAuthority.make().issue(
                commonName: "localhost", names: ["localhost"], for: .server)
            try files.put(path + ".crt", identity.certificatePEM)
            try files.put(path + ".key", identity.privateKeyPEM)
        }
    }

    private var scripts: [(String, String)] {
        guard hasScripts else { return [] }
        var start =
            ["#!/bin/sh"] + words("wants").map { ": \"${\($0):?this variable must be set}\"" } + [
                fields.text("start")
            ]
        if fields["serves"] != nil {
            start.append("exec cgi-server /usr/local/bin/serve ${PORT:-\(fields.text("ports"))}")
        }
        let routes =
            pairs("serves").filter { $0.0 != "*" } + [
                ("*", fields["serves"]["*"].string ?? "echo 'Status: 404'; echo 'Not Found'")
            ]
        let serve =
            ["#!/bin/sh", "case \"$PATH_INFO\" in"] + routes.map { "\($0))\n  \($1)\n  ;;" } + [
                "esac"
            ]
        return [("start", start), ("serve", serve), ("cgi-server", ["#!program cgi-server"])].map {
            ("/usr/local/bin/" + $0, $1.joined(separator: "\n") + "\n")
        }
    }
}
