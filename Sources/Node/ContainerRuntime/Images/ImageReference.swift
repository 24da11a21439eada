import Encoding

/// A fully qualified image name: `busybox` becomes `docker.io/library/busybox:latest`.
///
/// Source: distribution reference grammar (`name[:tag][@digest]`).
package struct ImageReference: Hashable, Sendable, CustomStringConvertible {
    /// Registry and path: `docker.io/library/busybox`.
    package var repository: String
    package var tag: String
    /// The digest (`sha256:...`), if the image name includes one.
    package var digest: String?

    /// Nil if `text` is not a valid image name; the kubelet then reports `InvalidImageName`.
    package init?(_ text: String) {
        let pinned = text.splitOnce("@")
        digest = pinned?.1
        tag = digest == nil ? "latest" : ""
        var parts = (pinned?.0 ?? text).parts(between: "/")
        var last = parts[parts.count - 1].parts(between: ":")
        if last.count > 1 {
            tag = last.removeLast()
            parts[parts.count - 1] = last.joined(separator: ":")
            guard Self.isTag(tag) else { return nil }
        }
        guard parts.first?.isEmpty == false else { return nil }
        let namesRegistry = Self.namesRegistry(parts)
        guard parts.dropFirst(namesRegistry ? 1 : 0).allSatisfy(Self.isPathPart) else { return nil }
        if !namesRegistry {
            if parts.count == 1 { parts.insert("library", at: 0) }
            parts.insert("docker.io", at: 0)
        }
        if parts.count == 2, parts[0] == "docker.io" { parts.insert("library", at: 1) }
        repository = parts.joined(separator: "/")
    }

    private static func namesRegistry(_ parts: [String]) -> Bool {
        guard parts.count > 1, let first = parts.first else { return false }
        return first.hasPart(".") || first.hasPart(":") || first == "localhost"
    }

    /// The error message that the `distribution` library's parser gives for an invalid image name.
    package static func mistake(in text: String) -> String {
        var parts = text.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        if namesRegistry(parts) {
            parts.removeFirst()
        } else if parts.count == 1 {
            parts.insert("library", at: 0)
        }
        let name = parts.joined(separator: "/").prefix { $0 != ":" }
        let reason =
            name == name.lowercased() ? "" : ": repository name (\(name)) must be lowercase"
        return "invalid reference format" + reason
    }

    package var description: String {
        repository + (tag.isEmpty ? "" : ":" + tag) + (digest.map { "@" + $0 } ?? "")
    }

    /// The short form of the name: `busybox`, `luksa/kubia:v2`.
    package var familiar: String {
        var short = self
        short.repository = Self.familiar(repository)
        if tag == "latest" { short.tag = "" }
        return short.description
    }

    /// The repository without the prefix `docker.io/` or `docker.io/library/`.
    package static func familiar(_ repository: String) -> String {
        for start in ["docker.io/library/", "docker.io/"] where repository.hasPrefix(start) {
            return String(repository.dropFirst(start.count))
        }
        return repository
    }

    private static func isTag(_ text: String) -> Bool {
        (1...128).contains(text.utf8.count)
            && text.utf8.allSatisfy {
                isAlphanumeric($0) || isLetter($0 | 32) || "_.-".utf8.contains($0)
            }
    }

    private static func isPathPart(_ text: String) -> Bool {
        guard let first = text.utf8.first, let last = text.utf8.last else { return false }
        return isAlphanumeric(first) && isAlphanumeric(last)
            && text.utf8.allSatisfy { isAlphanumeric($0) || "_.-".utf8.contains($0) }
    }

    private static func isLetter(_ byte: UInt8) -> Bool { byte >= 97 && byte <= 122 }
    private static func isAlphanumeric(_ byte: UInt8) -> Bool {
        isLetter(byte) || (byte >= 48 && byte <= 57)
    }
}
