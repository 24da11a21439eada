extension Schema {
    /// The name of a type in OpenAPI documents and in kubectl's own validation errors.
    ///
    /// ```
    /// core/v1.Pod            io.k8s.api.core.v1.Pod
    /// meta/v1.Time           io.k8s.apimachinery.pkg.apis.meta.v1.Time
    /// ```
    /// Source: the Go packages that define upstream's types.
    package static func openAPIName(of name: String) -> String {
        // Some group names hold no slash: version.Info.
        guard let dot = name.lastIndex(of: ".") else { return name }
        let label = name[..<dot].split(separator: "/").map(String.init)
        let short = name[name.index(after: dot)...]
        let package =
            switch label.first ?? "" {
            case "meta": "io.k8s.apimachinery.pkg.apis.meta"
            case "version": "io.k8s.apimachinery.pkg.version"
            case "apiextensions": "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions"
            case "apiregistration": "io.k8s.kube-aggregator.pkg.apis.apiregistration"
            case let group: "io.k8s.api.\(group)"
            }
        return ([package] + label.dropFirst() + [String(short)]).joined(separator: ".")
    }
}
