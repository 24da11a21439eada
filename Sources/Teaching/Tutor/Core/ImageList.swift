import GoCommandLine
import Labs
import ContainerRuntime

/// Lists the images in the cluster's registries, so that learners know what they can run.
struct ImageList {
    private let offers: [(repository: String, tags: [String])]
    private let part: String?

    /// If `part` is not nil, the list has only the images whose name contains `part`, and also
    /// shows their tags.
    init(_ registry: ImageRegistry, part: String?) {
        self.part = part
        offers = registry.offers.map { (ImageReference.familiar($0.repository), $0.tags) }
            .filter { part.map($0.repository.contains) ?? true }
    }

    /// Returns the repository that the learner probably meant by the image `name`, such as `nginx`
    /// for `ngnx:1.27`. The two repository names must differ by exactly one character, or by one
    /// swap of adjacent characters.
    static func repository(near name: String, in registry: ImageRegistry) -> String? {
        let typed = ImageReference.familiar(ImageReference(name)?.repository ?? name)
        let known = ImageList(registry, part: nil).offers.map(\.repository)
        guard !known.contains(typed) else { return nil }
        let swapped: [String] = (0..<typed.count).dropFirst().map { index in
            var letters = Array(typed)
            letters.swapAt(index - 1, index)
            return String(letters)
        }
        return known.first { swapped.contains($0) || Suggestion.distance(typed, $0) == 1 }
    }

    func events(_ texts: Texts) -> [TutorEvent] {
        if offers.isEmpty { return .note(texts.noSuchImage(part ?? "")) }
        let rows = offers.map { offer in
            guard part != nil else { return "  \(offer.repository)\n" }
            return "  \(offer.repository)  \(offer.tags.joined(separator: " "))\n"
        }
        return [.table(rows.joined())]
    }
}
