import API

/// The strategy for Namespaces: sets their name label, their finalizer and their phase.
///
/// Upstream: kubernetes pkg/registry/core/namespace/strategy.go.
struct NamespaceStrategy: Strategy {
    var hasStatus: Bool { true }
    var selectableFields: [String] { ["status.phase"] }
    private static let namespace = DefaultFields("core/v1.Namespace")
    private static let spec = DefaultFields("core/v1.NamespaceSpec")
    private static let status = DefaultFields("core/v1.NamespaceStatus")

    func nameProblems(_ name: String, isPrefix: Bool) -> [String] {
        Names.dns1123Label(NamePrefix.masked(name, isPrefix: isPrefix))
    }

    func isHeld(_ object: Value) -> Bool { !(object["spec"]["finalizers"].array ?? []).isEmpty }

    func markDeleted(_ object: inout Value, at timestamp: String) -> Bool {
        if object["metadata"]["deletionTimestamp"].string == nil {
            object["metadata"]["deletionTimestamp"] = .string(timestamp)
            object["status"]["phase"] = "Terminating"
        }
        return true
    }

    func setDefaults(_ object: inout Value) {
        object.editObject { namespace in
            Self.namespace.fill(&namespace)
            namespace.edit("status", Self.status.fill)
            Self.label(&namespace)
        }
    }

    func prepareForCreate(_ object: inout Value, _ context: StrategyContext) {
        object["status"] = ["phase": "Active"]
        object.editObject { namespace in
            Self.label(&namespace)
            namespace.edit("spec") { spec in
                var finalizers = spec["finalizers"].array ?? []
                if !finalizers.contains("kubernetes") { finalizers.append("kubernetes") }
                Self.spec.set("finalizers", .array(finalizers), in: &spec)
            }
        }
    }

    func prepareForUpdate(_ object: inout Value, old: Value, _ context: StrategyContext) {
        guard context.subresource != "finalize" else { return }
        let finalizers = old["spec"]["finalizers"]
        object.editObject { namespace in
            namespace.edit("spec") { spec in
                if let finalizers { Self.spec.set("finalizers", finalizers, in: &spec) }
            }
        }
    }

    /// The phase must be Terminating if the namespace is being deleted, and Active otherwise.
    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] {
        guard context.subresource == "status" else { return [] }
        let isGoing = object["metadata"]["deletionTimestamp"].string != nil
        let wanted = isGoing ? "Terminating" : "Active"
        let phase = object["status"]["phase"].string ?? ""
        return phase == wanted
            ? []
            : [
                .invalid(
                    "status.Phase", .string(phase),
                    "may only be '\(wanted)' if `deletionTimestamp` is "
                        + (isGoing ? "not empty" : "empty"))
            ]
    }

    /// Validates `spec.finalizers` with the same rules as `metadata.finalizers`.
    @Findings
    static func finalizerProblems(_ finalizers: Field) -> [FieldError] {
        for finalizer in finalizers.items {
            finalizer.mustObey(Names.qualifiedName)
            finalizer.mustBeFinalizer()
        }
    }

    private static func label(_ namespace: inout Object) {
        guard let name = namespace["metadata"]["name"].string, !name.isEmpty else { return }
        namespace.edit("metadata") { Metadata.label("kubernetes.io/metadata.name", name, &$0) }
    }
}

/// The strategy for Nodes, which unlike most kinds may be created with a status.
///
/// Upstream: kubernetes pkg/registry/core/node/strategy.go.
struct NodeStrategy: Strategy {
    /// False, so that a new node keeps its status. On updates, the strategy's own code protects the status.
    var hasStatus: Bool { false }
    var selectableFields: [String] { ["spec.unschedulable"] }
    private static let node = DefaultFields("core/v1.Node")

    func selectableField(_ field: String, of object: Value) -> String {
        SelectableFields.text(of: field, in: object)
    }

    private static let status = DefaultFields("core/v1.NodeStatus")
    private static let spec = DefaultFields("core/v1.NodeSpec")

    /// `allocatable` defaults to `capacity`.
    func setDefaults(_ object: inout Value) {
        object.editObject { node in
            Self.node.fill(&node)
            node.edit("spec", Self.pairRanges)
            node.edit("status") { status in
                if let capacity = status["capacity"] {
                    Self.status.setDefault("allocatable", capacity, in: &status)
                }
            }
        }
    }

    /// Keeps `podCIDR` equal to the first of `podCIDRs`. If they differ, `podCIDR` takes precedence.
    private static func pairRanges(_ spec: inout Object) {
        if let range = spec["podCIDR"] {
            if spec["podCIDRs"].array?.first != range {
                Self.spec.set("podCIDRs", [range], in: &spec)
            }
        } else if let first = spec["podCIDRs"].array?.first {
            Self.spec.set("podCIDR", first, in: &spec)
        }
    }

    func prepareForCreate(_ object: inout Value, _ context: StrategyContext) {
        dropSource(&object)
    }

    func prepareForUpdate(_ object: inout Value, old: Value, _ context: StrategyContext) {
        dropSource(&object)
        if context.subresource.isEmpty { object["status"] = old["status"] }
    }

    /// Drops the fields of dynamic kubelet configuration, a feature that Kubernetes has removed.
    private func dropSource(_ node: inout Value) {
        if node["spec"]["configSource"] != nil { node["spec"]["configSource"] = nil }
        if node["status"]["config"] != nil { node["status"]["config"] = nil }
    }

    func warnings(for object: Value, old: Value?, _ context: StrategyContext) -> [String] {
        let spec = Field(object)["spec"]
        let texts =
            spec["externalID"].isEmpty
            ? [] : ["spec.externalID: this field is deprecated, and is unused by Kubernetes"]
        return old != nil ? texts : texts + spec["podCIDRs"].items.flatMap { $0.cidrWarnings() }
    }

    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] {
        NodeValidation.problems(object)
    }

    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] {
        guard context.subresource.isEmpty else { return NodeValidation.resources(object) }
        return NodeValidation.problems(object) + NodeValidation.change(object, old)
    }
}
