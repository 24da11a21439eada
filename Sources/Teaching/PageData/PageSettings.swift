package import API
package import Phrases

/// What a page knows before any message: the module `settings.js`.
package struct PageSettings {
    private let values: [(name: String, value: Value)]

    /// `isAlone` is for `kubarium web`. With a `deck` the page presents that, and connects to nothing.
    package init(
        language: Language, needsCode: Bool = false, isAlone: Bool = false,
        deck: Value? = nil
    ) {
        values = [
            ("language", .string(language.rawValue)), ("needsCode", .bool(needsCode)),
            ("isAlone", .bool(isAlone)),
            ("fileBytes", Value(count: Defaults.pageTextBytes)),
            ("deck", deck ?? .null),
        ]
    }

    package var script: String {
        values.map { "export const \($0) = \(JSONWriter.text($1));\n" }.joined()
    }
}
