package import API
package import Phrases

/// The content of the module `settings.js`, which a page loads before it receives any message.
package struct PageSettings {
    private let values: [(name: String, value: Value)]

    /// `isAlone` is true for `kubarium web`. If `deck` is given, the page presents that deck and connects to no server.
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
