package import API
import Encoding
package import Phrases

/// The role of a learner's program: which objects it reconciles, and which resources it caches.
package struct ProgramRole: Hashable, Sendable {
    /// A built-in component that a program can replace. The program inherits its cache, wake-ups and permissions.
    private enum Component: String, CaseIterable {
        case replicaset, scheduler, endpointslice, deployment

        /// The resource that the program reconciles, followed by the resources in its cache.
        var resources: [String] {
            switch self {
            case .replicaset: ["replicasets", "pods"]
            case .scheduler: ["pods", "nodes", "pods"]
            case .endpointslice: ["services", "pods", "endpointslices"]
            case .deployment: ["deployments", "replicasets"]
            }
        }
    }

    /// The name of the role as an actor, such as `scheduler` or `website`.
    package let name: String
    let subject: APIResource
    /// The resources in the program's cache.
    package private(set) var cached: [APIResource]
    /// The built-in component that the program replaces. Nil for a controller of any other kind,
    /// which chooses its own cache and may write any object.
    private let component: Component?

    /// Parses `scheduler`, or kubectl's name for the kind to control; nil if no such kind can be watched.
    package init?(named word: String, in catalog: ResourceCatalog) {
        let resource = catalog.resource(called: word.lowercased())
        name = resource?.kind.lowercased() ?? word
        component = Component(rawValue: name)
        let resources = component?.resources.compactMap(catalog.resource(called:))
        guard let subject = resources?.first ?? resource, subject.verbs.contains("watch") else {
            return nil
        }
        self.subject = subject
        cached = Array(resources?.dropFirst() ?? [])
    }

    /// Returns this role with `resources` in its cache. Returns nil if the role uses a built-in component's cache.
    package func watching(_ resources: [APIResource]) -> ProgramRole? {
        var role = self
        role.cached = resources.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
        return component == nil ? role : nil
    }

    /// The resources that need a watch, each once.
    package var watched: [APIResource] { cached.contains(subject) ? cached : cached + [subject] }

    /// The component's name in a sentence.
    package var title: Phrase {
        if component == .scheduler { return Phrase("scheduler", "调度器") }
        let kind = component == .endpointslice ? "EndpointSlice" : subject.kind
        return Phrase("\(kind) controller", " \(kind) 控制器")
    }

    /// The user whose permissions the program has; nil if it has an administrator's permissions.
    var user: String? {
        component.map {
            $0 == .scheduler
                ? "system:kube-scheduler" : "system:serviceaccount:kube-system:\(name)-controller"
        }
    }

    /// Whether all objects share one note and one cache. True for a scheduler, because pods compete for the same nodes.
    var isClusterWide: Bool { component == .scheduler }

    /// Whether the program's cache may contain `object`. Only a scheduler sees system objects; it
    /// needs them because system pods use resources on the nodes.
    func sees(_ object: Value) -> Bool { isClusterWide || !Self.isOfSystem(object) }

    /// Whether the component has work to do for `subject`.
    func serves(_ subject: Value) -> Bool {
        if Self.isOfSystem(subject) { return false }
        // A custom controller may have a finalizer, so it also gets objects that are being deleted.
        guard let component else { return true }
        guard subject["metadata"]["deletionTimestamp"] == nil else { return false }
        let spec = subject["spec"] ?? [:]
        return switch component {
        case .replicaset, .deployment: true
        case .endpointslice: spec["selector"].object?.isEmpty == false
        case .scheduler:
            spec.text("nodeName").isEmpty && spec.text("schedulerName") == "default-scheduler"
                && spec.list("schedulingGates").isEmpty
        }
    }

    /// Whether a change to `object` is a reason to ask the program about `subject`.
    func concerns(_ object: Value, _ subject: Value) -> Bool {
        let metadata = ObjectMeta(object["metadata"] ?? [:])
        if metadata.controller?.uid == subject["metadata"]["uid"].string { return true }
        let selector = subject["spec"]["selector"] ?? [:]
        switch component {
        case .scheduler?: return true
        case .replicaset?, .deployment?: return LabelSelector(selector).selects(metadata)
        case .endpointslice?:
            if let service = metadata.label("kubernetes.io/service-name") {
                return service == subject["metadata"]["name"].string
            }
            return LabelSelector(matchLabels: selector.stringMap ?? [:]).selects(metadata)
        case nil: return metadata.controller?.kind != self.subject.kind
        }
    }

    private static func isOfSystem(_ object: Value) -> Bool {
        object["metadata"]["namespace"].string == "kube-system"
    }
}
