import API
import Encoding
import UserFiles

/// The images that a lab's Markdown refers to, encoded for the web page.
package struct Pictures: Sendable {
    /// The `data:` URL of each image, keyed by the path that the Markdown uses.
    package private(set) var urls: [String: String] = [:]
    /// The pictures' files, relative to the `LabFolder`.
    private(set) var files: Set<String> = []
    /// One message for each image that cannot be shown, with the reason.
    package private(set) var problems: [String] = []

    private static let types = [
        "png": "png", "jpg": "jpeg", "jpeg": "jpeg", "gif": "gif", "webp": "webp", "svg": "svg+xml",
    ]
    /// The largest total size of one lab's pictures.
    private static let mostBytes = 3 << 20

    /// Adds the local pictures that `markdown` refers to. Pictures at URLs are not fetched.
    ///
    /// - Parameter head: The folder of the Markdown file, with a trailing slash.
    mutating func read(namedIn markdown: String, beside head: String, in folder: LabFolder) {
        let nodes = MarkdownNode(parsing: TextFile.lines(markdown)).descendants
        for address in nodes.compactMap(Self.address)
        where urls[address] == nil && !address.contains(":") {
            let name = head + (URLQuery.decode(address) ?? address)
            do throws(LabError) {
                guard let type = Self.types[RealFile(name).nameExtension.lowercased()]
                else {
                    throw LabError(
                        "\(folder.path(of: name)): a picture is PNG, JPEG, GIF, WebP or SVG")
                }
                let bytes = try folder.bytes(name)
                files.insert(name.replacing("/./", with: "/"))
                guard
                    urls.values.reduce(bytes.count, { $0 + $1.utf8.count * 3 / 4 })
                        <= Self.mostBytes
                else {
                    throw LabError(
                        "\(folder.path(of: name)): the pictures of a lab may have \(Self.mostBytes >> 20) MiB"
                    )
                }
                urls[address] = "data:image/\(type);base64," + Base64.encode(bytes)
            } catch { problems.append(error.description) }
        }
    }

    /// The address of a picture in Markdown or HTML; nil for any other node.
    private static func address(of node: MarkdownNode) -> String? {
        if case .picture(let address) = node.kind { return address }
        guard node.kind == .html, let tag = node.literal.splitOnce("<img")?.1 else { return nil }
        return ScenarioFolds.attribute("src", of: tag[...])
    }
}
