import ContainerRuntime
import Encoding
import Machine

/// An image without its files, as a `DiskFile` stores it.
struct ImageRecord: WireMessage {
    var reference: ImageReference
    /// The built-in image that this image equals or is based on.
    var base: ImageReference?
    /// The image's own data. Nil for a built-in image, because each release includes the built-in images.
    var own: Own?

    /// The data that only an image built by a user has.
    struct Own: WireMessage {
        /// The number of the layer that holds the image's files, as differences from `base`.
        var layer: Int
        var digest: String
        var sizeBytes: Int
        var config: Image.Config
        var history: [Image.Step]
    }
}

extension ImageRecord {
    init(_ fields: WireFields) throws(WireError) {
        guard let reference = ImageReference(try fields.text(1)) else { throw .truncated }
        self.init(
            reference: reference, base: ImageReference(try fields.text(2)),
            own: try fields.message(3))
    }

    func write(to writer: inout WireWriter) {
        writer.text(1, reference.description)
        writer.text(2, base?.description ?? "")
        writer.message(3, own)
    }
}

extension ImageRecord.Own {
    init(_ fields: WireFields) throws(WireError) {
        let labels = zip(try fields.texts(10), try fields.texts(11))
        var config = Image.Config(
            environment: Environment(Array(zip(try fields.texts(4), try fields.texts(5)))),
            entrypoint: try fields.texts(6), command: try fields.texts(7),
            workingDirectory: try fields.text(8), user: try fields.text(9),
            labels: Dictionary(labels) { first, _ in first },
            stopSignal: Signal(rawValue: Int(try fields.int(12))) ?? .terminate)
        config.ports = try fields.numbers(13).map { Int(truncatingIfNeeded: $0) }
        self.init(
            layer: Int(try fields.int(1)), digest: try fields.text(2),
            sizeBytes: Int(try fields.int(3)), config: config,
            history: zip(try fields.texts(14), try fields.numbers(15)).map {
                Image.Step(instruction: $0, sizeBytes: Int(truncatingIfNeeded: $1))
            })
    }

    func write(to writer: inout WireWriter) {
        let labels = config.labels.sorted { $0.key < $1.key }
        writer.int(1, layer)
        writer.text(2, digest)
        writer.int(3, sizeBytes)
        writer.texts(4, config.environment.names)
        writer.texts(5, config.environment.variables.map(\.value))
        writer.texts(6, config.entrypoint)
        writer.texts(7, config.command)
        writer.text(8, config.workingDirectory)
        writer.text(9, config.user)
        writer.texts(10, labels.map(\.key))
        writer.texts(11, labels.map(\.value))
        writer.int(12, config.stopSignal.rawValue)
        writer.packed(13, config.ports.map { UInt64(truncatingIfNeeded: $0) })
        writer.texts(14, history.map(\.instruction))
        writer.packed(15, history.map { UInt64(truncatingIfNeeded: $0.sizeBytes) })
    }
}
