/// The tags of a repository.
///
/// ```
///   versions  1.[24-25].[0-5] stable     1  1.25  1.25.3  stable  latest
///   variants  alpine slim                alpine  1.25-alpine  stable-alpine3.19-slim
/// ```
///
/// Differs: a repository combines most of its versions with each of its variants and each release of Alpine, which
/// is more than were ever published.
struct TagSet {
    /// The variants that name an operating system. A tag has at most one of them.
    private static let systems: Set = [
        "alpine", "stretch", "buster", "bullseye", "bookworm", "trixie", "bionic", "focal", "jammy",
        "noble",
    ]
    /// The variant names that take no version number. The names in `systems`, except `alpine`, take none either.
    private static let unnumbered: Set = [
        "slim", "perl", "otel", "management", "glibc", "musl", "uclibc", "minimal", "cli", "fpm",
        "apache", "headless", "chiseled",
    ]
    private static let alpineReleases = choices("3.[1-25]")

    /// The version ranges. If several match a tag, the last one is used, so `latest` comes from the last range.
    let versions: [String]
    let variants: [String]

    /// The newest version that `tag` stands for; nil if the tag does not exist.
    func version(of tag: String) -> String? {
        var parts = tag.split(separator: "-", omittingEmptySubsequences: false)
        var hasSystem = false
        while true {
            let name = parts.joined(separator: "-")
            if let found = versions.reversed().lazy.compactMap({
                Self.complete(["latest", ""].contains(name) ? "" : name, by: $0)
            }).first {
                return found.contains(where: \.isNumber)
                    ? found : versions.last.flatMap { Self.complete("", by: $0) }
            }
            guard let last = parts.popLast() else { return nil }
            let word = last.prefix { !$0.isNumber }
            guard Self.allows(String(last.dropFirst(word.count)), after: String(word)),
                variants.contains(word.isEmpty && !parts.isEmpty ? "N" : String(word))
            else { return nil }
            guard Self.systems.contains(String(word)) else { continue }
            if hasSystem { return nil }
            hasSystem = true
        }
    }

    /// Whether `number`, which may be empty, can follow the name of a variant.
    private static func allows(_ number: String, after variant: String) -> Bool {
        if number.isEmpty { return true }
        if variant == "alpine" { return alpineReleases.contains(number) }
        return !systems.contains(variant) && !unnumbered.contains(variant)
            && number.allSatisfy { $0.isNumber || $0 == "." }
    }

    /// Completes the partial version `name` with the highest numbers that `pattern` allows. Returns
    /// nil if `name` does not match the beginning of `pattern`.
    private static func complete(_ name: String, by pattern: String) -> String? {
        let given = name.isEmpty ? [] : name.split(separator: ".", omittingEmptySubsequences: false)
        let wanted = pattern.split(separator: ".")
        guard given.count <= wanted.count,
            zip(given, wanted).allSatisfy({ choices($1).contains(String($0)) })
        else { return nil }
        return
            (given.map(String.init) + wanted.dropFirst(given.count).compactMap { choices($0).last })
            .joined(separator: ".")
    }

    /// Expands a range: `v[1-3]` gives v1, v2 and v3.
    private static func choices(_ part: Substring) -> [String] {
        let start = part.prefix { $0 != "[" }
        let ends = part.dropFirst(start.count).split { !$0.isNumber }.compactMap { Int($0) }
        return ends.count == 2 ? (ends[0]...ends[1]).map { start + String($0) } : [String(part)]
    }
}
