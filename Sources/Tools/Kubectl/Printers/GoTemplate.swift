import API
import Template

/// `-o go-template`: Go's templates with kubectl's two functions.
///
/// Differs: the template function `exists` takes one key; upstream takes a path of any length.
struct GoTemplate: Sendable {
    private var set = TemplateSet(functions: [
        "base64decode": .base64Decoding,
        "exists": TemplateFunction(2) { .bool($0[0].map?.members[try $0.text(1)] != nil) },
    ])

    init(_ template: String) throws(KubectlError) {
        do { try set.add(template, as: "output") } catch {
            throw .message("error parsing template \(template), \(error)")
        }
    }

    func text(_ object: Value) throws(KubectlError) -> String {
        do { return try set.render("output", object) } catch {
            throw .message("error executing template: \(error)")
        }
    }
}
