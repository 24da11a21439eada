import API
import ContainerRuntime
import Digests
import Encoding
import Machine
import Userland

extension Image {
    /// Records an instruction in the image's history. `before` holds the files as they were before the instruction.
    ///
    /// The digest then depends on what the instruction has written, even if a later instruction removes those files.
    mutating func addStep(_ instruction: String, since before: FileSystem) throws {
        var layer = Array((digest + instruction).utf8)
        var size = 0
        for path in files.descendants(of: "/").map({ "/" + $0 })
        where try files.linkStat(path).kind == .file {
            let content = try files.read(path)
            if (try? before.read(path)) == content { continue }
            layer += path.utf8 + content
            size += content.count
        }
        digest = "sha256:" + Digest.sha256.hex(layer)
        history.append(Step(instruction: instruction, sizeBytes: size))
    }
}

extension DockerProgram {
    /// Docker truncates an instruction to this many characters, unless `--no-trunc` is given.
    private static let instructionWidth = 45

    /// `docker history`: the newest step first.
    ///
    /// Differs: `docker history` shows a built-in image as one layer, and has no times.
    func showHistory(of image: Image, _ options: Options, _ call: Call) async throws {
        let base = Image.Step(instruction: "(the base image)", sizeBytes: image.sizeBytes)
        let steps = (image.sizeBytes > 0 ? [base] : []) + image.history
        let isWhole = options.has("no-trunc")
        let rows = steps.reversed().enumerated().map { place, step in
            [
                "ID": place > 0 ? "<missing>" : isWhole ? image.digest : image.shortID,
                "CreatedBy": isWhole || step.instruction.count <= Self.instructionWidth
                    ? step.instruction : step.instruction.prefix(Self.instructionWidth - 1) + "…",
                "Size": Self.size(step.sizeBytes),
            ]
        }
        try await print(rows, columns: ["ID", "CreatedBy", "Size"], of: "IMAGE", options, call)
    }

    private static func size(_ bytes: Int) -> String {
        switch bytes {
        case ..<1000: "\(bytes)B"
        case ..<1_000_000: GoNumber.fixed(Double(bytes) / 1e3, digits: 1) + "kB"
        default: GoNumber.fixed(Double(bytes) / 1e6, digits: 1) + "MB"
        }
    }
}
