import API
package import ContainerRuntime
import Machine
package import Simulation

/// The public images that courses use. Kubarium supplies its own files and programs for them.
///
/// Differs: image sizes and digests are plausible, but not those of the real images. An image that
/// `docs/reference/images.md` calls a stand-in only starts and passes its probes, and says so.
/// Any digest that could be a real one pulls, and the prompt says that it was not checked.
/// A digest fails if it repeats a pattern, or is a
/// mistyped copy of one that the cluster has shown.
package final class ImageCatalog: ImageSource {
    /// The unparsed YAML of each row in `Embedded/images`, by the familiar name of its repository.
    static let texts: [String: Substring] = {
        var texts = [String: Substring]()
        var name = ""
        for line in Embedded.images.flatMap({ $0.text.utf8.split(separator: 10) })
        where line.first != UInt8(ascii: "#") {
            let key = line.first == 32 ? line.prefix(0) : line.prefix { $0 != UInt8(ascii: ":") }
            if !key.isEmpty { name = String(Substring(key)) }
            texts[name, default: ""] +=
                Substring(line.dropFirst(key.isEmpty ? 0 : key.count + 1)) + "\n"
        }
        return texts
    }()

    /// Name prefixes of mirror registries and renamed repositories, each with its replacement.
    private static let mirrors: [(prefix: Substring, meaning: Substring)] =
        Embedded.mirrors.split(separator: "\n").filter { !$0.hasPrefix("#") }.map { line in
            let words = line.split(separator: " ")
            return (words[0], words.dropFirst().first ?? "")
        }

    private let bases: BaseImages
    private let gaps: GapLog
    private let made: Confined<[ImageReference: Image]>

    /// Creates the catalog. Each image is built when it is first requested.
    package init(_ simulation: Simulation, on bases: BaseImages) {
        self.bases = bases
        gaps = simulation.gaps
        made = Confined(simulation, [:])
    }

    /// The sorted names of the rows that define images. Rows that exist only to be inherited are omitted.
    static var names: [String] { texts.keys.filter { !$0.hasPrefix(".") }.sorted() }

    /// Returns the row `name`, including the fields that it inherits.
    static func row(_ name: String) throws -> ImageRow {
        guard let text = texts[name] else { throw FileError.notFound }
        let own = try YAMLParser.parse(String(text))
        return ImageRow(
            fields: try own["from"].string.map { try row($0).fields.overlaid(with: own) } ?? own)
    }

    private static func name(of repository: String) -> String? {
        let name = ImageReference.familiar(repository)
        if texts[name] != nil { return name }
        for (prefix, meaning) in mirrors where name.hasPrefix(prefix) {
            if let found = Self.name(of: String(meaning + name.dropFirst(prefix.count))) {
                return found
            }
        }
        return nil
    }

    /// The repository to which the versioned tags of `name` have moved; nil if they have not moved.
    ///
    /// Differs: `bitnami/kubectl` keeps its versioned tags, because labs use them.
    /// Source: https://github.com/bitnami/containers/issues/83267
    private static func legacyRepository(of name: String) -> String? {
        guard name.hasPrefix("bitnami/"), name != "bitnami/kubectl" else { return nil }
        return "docker.io/bitnamilegacy/" + Path.name(name)
    }

    package var offers: [(repository: String, tags: [String])] {
        Self.names.flatMap { name -> [(repository: String, tags: [String])] in
            guard let tags = try? Self.row(name).tags, let reference = ImageReference(name) else {
                return []
            }
            let all = tags.versions + tags.variants.map { "-" + $0 }
            guard let legacy = Self.legacyRepository(of: name) else {
                return [(reference.repository, all)]
            }
            return [(reference.repository, ["latest"]), (legacy, all)]
        }
    }

    package func has(_ repository: String) -> Bool { Self.name(of: repository) != nil }

    package func image(_ reference: ImageReference) -> Image? {
        if let digest = reference.digest {
            guard Self.couldBeHash(digest) else { return nil }
            if var image = taggedImage(resembling: digest) {
                guard image.digest == digest,
                    Self.name(of: image.reference.repository) == Self.name(of: reference.repository)
                else { return nil }
                image.reference = reference
                return image
            }
        }
        if made.value[reference] == nil, let name = Self.name(of: reference.repository) {
            let hasMoved =
                Self.legacyRepository(of: name) != nil && reference.tag != "latest"
                && reference.digest == nil && !reference.repository.contains("/bitnamilegacy/")
            if hasMoved { return nil }
            made.value[reference] = try? Self.row(name).image(reference, on: bases)
            // Accept the digest although it cannot be checked, because real manifests pin images by digest.
            if reference.digest != nil, made.value[reference] != nil {
                gaps.note(
                    .setting(
                        "\(reference.familiar) (Kubarium cannot check that this digest exists)",
                        owner: "registry"))
            }
        }
        return made.value[reference]
    }

    /// Whether `digest` is well-formed and has no repeated sequence of 12 digits.
    ///
    /// Made-up digests such as `000...` and `deadbeefdeadbeef...` contain such a repetition.
    private static func couldBeHash(_ digest: String) -> Bool {
        let digits = Array(digest.dropFirst("sha256:".count))
        guard digest.hasPrefix("sha256:"), digits.count == 64, digits.allSatisfy(\.isHexDigit)
        else { return false }
        let runs: [String] = (0...52).map { String(digits[$0..<($0 + 12)]) }
        return Set(runs).count == runs.count
    }

    /// Among the images pulled by tag, finds one whose digest matches `digest` in more than half of its digits.
    ///
    /// Unrelated hashes share about one digit in 16, so such a digest is an exact or a mistyped copy.
    private func taggedImage(resembling digest: String) -> Image? {
        let similar: [Image] = made.value.values.filter { image in
            let agreeing = zip(image.digest.utf8, digest.utf8).filter { $0.0 == $0.1 }.count
            return image.reference.digest == nil && agreeing > digest.utf8.count / 2
        }
        return similar.min { $0.digest < $1.digest }
    }
}
