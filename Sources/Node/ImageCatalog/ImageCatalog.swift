import API
package import ContainerRuntime
import Machine
package import Simulation

/// The images of public registries that courses use. Their files and programs are our own.
///
/// Differs: image sizes and digests are plausible, but not those of the real images. An image that
/// `docs/reference/images.md` calls a stand-in only starts and passes its probes, and says so.
package final class ImageCatalog: ImageSource {
    /// The unparsed YAML of each row in `Embedded/images`, by the familiar name of its repository.
    static let texts: [String: Substring] = {
        var (texts, name) = ([String: Substring](), "")
        for line in Embedded.images.flatMap({ $0.text.utf8.split(separator: 10) })
        where line.first != UInt8(ascii: "#") {
            let key = line.first == 32 ? line.prefix(0) : line.prefix { $0 != UInt8(ascii: ":") }
            if !key.isEmpty { name = String(Substring(key)) }
            texts[name, default: ""] +=
                Substring(line.dropFirst(key.isEmpty ? 0 : key.count + 1)) + "\n"
        }
        return texts
    }()

    /// Prefixes of other registries and former names, and what they stand for.
    private static let mirrors: KeyValuePairs = [
        "k8s.gcr.io/": "registry.k8s.io/", "gcr.io/google_containers/": "registry.k8s.io/",
        "gcr.io/google-containers/": "registry.k8s.io/",
        "registry.aliyuncs.com/google_containers/": "registry.k8s.io/",
        "gcr.io/kubernetes-e2e-test-images/": "registry.k8s.io/e2e-test-images/",
        "gcr.io/google_samples/": "gcr.io/google-samples/",
        "us-docker.pkg.dev/google-samples/containers/gke/": "gcr.io/google-samples/",
        "us-central1-docker.pkg.dev/google-samples/": "gcr.io/google-samples/",
        "public.ecr.aws/docker/library/": "", "public.ecr.aws/nginx/": "", "public.ecr.aws/": "",
        "mirror.gcr.io/library/": "", "index.docker.io/library/": "",
        "registry.hub.docker.com/library/": "",
        "quay.io/prometheus/": "prom/", "quay.io/centos/": "", "quay.io/fedora/": "",
        "quay.io/": "", "ghcr.io/": "", "bitnamilegacy/": "bitnami/",
        "docker.elastic.co/elasticsearch/": "", "docker.elastic.co/kibana/": "",
    ]

    private let bases: BaseImages
    private let made: Confined<[ImageReference: Image]>

    /// A catalog that has made no image yet.
    package init(_ simulation: Simulation, on bases: BaseImages) {
        (self.bases, made) = (bases, Confined(simulation, [:]))
    }

    /// The rows that are images, sorted.
    static var names: [String] { texts.keys.filter { !$0.hasPrefix(".") }.sorted() }

    /// A row with the fields that it inherits.
    static func row(_ name: String) throws -> ImageRow {
        guard let text = texts[name] else { throw FileError.notFound }
        let own = try YAMLParser.parse(String(text))
        return ImageRow(
            fields: try own["from"].string.map { try row($0).fields.overlaid(with: own) } ?? own)
    }

    private static func name(of repository: String) -> String? {
        let name = ImageReference.familiar(repository)
        return
            ([name]
            + mirrors.filter { name.hasPrefix($0.key) }.map { $1 + name.dropFirst($0.count) }).first
        { texts[$0] != nil }
    }

    package var offers: [(repository: String, tags: [String])] {
        Self.names.compactMap { name in
            guard let tags = try? Self.row(name).tags, let reference = ImageReference(name) else {
                return nil
            }
            return (reference.repository, tags.versions + tags.variants.map { "-" + $0 })
        }
    }

    package func has(_ repository: String) -> Bool { Self.name(of: repository) != nil }

    package func image(_ reference: ImageReference) -> Image? {
        if let digest = reference.digest,
            digest.count != 71 || !digest.trimmingPrefix("sha256:").allSatisfy(\.isHexDigit)
        {
            return nil
        }
        if made.value[reference] == nil, let name = Self.name(of: reference.repository) {
            made.value[reference] = try? Self.row(name).image(reference, on: bases)
        }
        return made.value[reference]
    }
}
