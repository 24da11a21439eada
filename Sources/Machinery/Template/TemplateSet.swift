package import API

/// Named templates that can call each other, and the functions that they may use.
///
/// Upstream: Go text/template.
///
/// An error message quotes the whole command that failed, not just the wrong argument.
package struct TemplateSet: Sendable {
    let functions: [String: TemplateFunction]
    /// Whether accessing a field of a missing value is an error, as it is in Helm.
    let isStrict: Bool
    private(set) var templates: [String: [TemplateNode]] = [:]

    /// An empty set with Go's functions and `functions`.
    package init(functions: [String: TemplateFunction] = [:], isStrict: Bool = false) {
        self.functions = TemplateFunction.standard.merging(functions) { $1 }
        self.isStrict = isStrict
    }

    /// Parses `text` as the template `name`, together with the templates that it defines.
    package mutating func add(_ text: String, as name: String) throws(TemplateError) {
        let parsed = try TemplateParser.parse(text, file: name) { [functions] in
            functions[$0] != nil
        }
        templates.merge(parsed) { $1 }
    }

    /// The output of the template `name` for `data`.
    package func render(_ name: String, _ data: Value) throws(TemplateError) -> String {
        try TemplateRun(self).render(name, Datum(data))
    }
}
