import API
import Encoding

/// Accepts a definition's requested names, except those that another definition in its group already uses.
///
/// The result depends only on the definition and on the accepted names of the other definitions, so
/// two servers compute the same result.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/controller/status/naming_controller.go.
struct NameAcceptance: Sendable {
    /// The definition's new accepted names.
    let names: CustomNames
    /// The reason and message for the last name that is already in use; nil if there is no conflict.
    let conflict: (reason: String, message: String)?

    init(_ definition: CustomDefinition, others: [CustomNames]) {
        let requested = definition.requestedNames
        var accepted = definition.names
        var conflict: (reason: String, message: String)?
        let resources = Set(others.flatMap { [$0.plural, $0.singular] + $0.shortNames })
        let kinds = Set(others.flatMap { [$0.kind, $0.listKind] })

        func taken(_ name: String, from used: Set<String>, has: String) -> String? {
            guard name != has, used.contains(name), !name.isEmpty else { return nil }
            return "\(GoText.quoted(name)) is already in use"
        }
        func settle(
            _ path: WritableKeyPath<CustomNames, String>, _ used: Set<String>, _ reason: String
        ) {
            let wanted = requested[keyPath: path]
            if let problem = taken(wanted, from: used, has: accepted[keyPath: path]) {
                conflict = (reason, problem)
            } else {
                accepted[keyPath: path] = wanted
            }
        }
        settle(\.plural, resources, "PluralConflict")
        settle(\.singular, resources, "SingularConflict")
        let problems = requested.shortNames.compactMap { name in
            accepted.shortNames.contains(name) ? nil : taken(name, from: resources, has: "")
        }
        if problems.isEmpty {
            accepted.shortNames = requested.shortNames
        } else {
            conflict = ("ShortNamesConflict", problems.joined(separator: ", "))
        }
        settle(\.kind, kinds, "KindConflict")
        settle(\.listKind, kinds, "ListKindConflict")
        accepted.categories = requested.categories
        names = accepted
        self.conflict = conflict
    }
}
