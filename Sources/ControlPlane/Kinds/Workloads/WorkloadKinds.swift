package import API
import Simulation

/// Strategies for workloads with long-running pods, such as Deployments and StatefulSets.
///
/// Upstream: kubernetes pkg/apis/apps/v1/defaults.go and pkg/apis/apps/validation/validation.go.
enum WorkloadKinds {
    static let rules: [String: any Strategy] = [
        "deployments.apps": deployment, "replicasets.apps": replicaSet,
        "daemonsets.apps": daemonSet, "statefulsets.apps": statefulSet,
        "replicationcontrollers": replicationController,
        "podtemplates": podTemplate,
        "controllerrevisions.apps": KindRules(
            hasStatus: false,
            validation: { revision in
                let data = Field(revision)["data"]
                return (data.isSet ? [] : [data.required("data is mandatory")])
                    + Field(revision)["revision"].mustNotBeNegative()
            },
            updateValidation: { Field($0)["data"].mustNotChange(from: $1["data"]) }),
    ]

    @Sendable private static func templateWarnings(
        _ object: Value, _ old: Value?
    ) -> [String] {
        (old == nil ? PodWarnings.name(object, "Pod names and hostnames") : [])
            + podWarnings(object, old)
    }

    @Sendable private static func podWarnings(_ object: Value, _ old: Value?) -> [String] {
        PodWarnings.problems(object["spec"]["template"], "spec.template")
    }

    // MARK: Deployment

    private static let deployment = KindRules(
        initialStatus: [:], metadataKeptByStatus: ["labels"], generationMembers: ["spec"],
        generationMetadata: ["annotations"],
        defaults: { object in
            object.edit("spec") { spec in
                deploymentSpec.fill(&spec)
                spec.edit("strategy") { strategy in
                    strategyFields.fill(&strategy)
                    guard strategy["type"].string == "RollingUpdate" else { return }
                    strategyFields.setDefault("rollingUpdate", [:], in: &strategy)
                    strategy.edit("rollingUpdate", surge.fill)
                }
                spec.edit("template", PodDefaults.fillTemplate)
            }
        },
        validation: { WorkloadValidation.deployment($0) },
        updateValidation: WorkloadValidation.immutableSelector,
        statusValidation: WorkloadStatusValidation.deployment,
        warningTexts: templateWarnings)

    private static let deploymentSpec = DefaultFields("apps/v1.DeploymentSpec")
    private static let strategyFields = DefaultFields("apps/v1.DeploymentStrategy")
    private static let surge = DefaultFields("apps/v1.RollingUpdateDeployment")

    // MARK: ReplicaSet, ReplicationController

    private static let replicaSet = KindRules(
        initialStatus: ["replicas": 0], generationMembers: ["spec"],
        defaults: { object in
            object.edit("spec") { spec in
                replicaSetSpec.fill(&spec)
                spec.edit("template", PodDefaults.fillTemplate)
            }
        },
        validation: { WorkloadValidation.replicaSet($0) },
        updateValidation: WorkloadValidation.immutableSelector,
        statusValidation: WorkloadStatusValidation.replicated,
        warningTexts: templateWarnings)

    private static let replicaSetSpec = DefaultFields("apps/v1.ReplicaSetSpec")

    /// If the selector or the object's labels are missing, they default to the template's labels.
    private static let replicationController = KindRules(
        initialStatus: ["replicas": 0], generationMembers: ["spec"], orphansByDefault: true,
        defaults: { object in
            let labels = object["spec"]["template"]["metadata"]["labels"]
            if let labels, labels.object?.isEmpty == false {
                object.edit("spec") { controllerSpec.setDefault("selector", labels, in: &$0) }
                object.edit("metadata") { Metadata.fields.setDefault("labels", labels, in: &$0) }
            }
            object.edit("spec") { spec in
                controllerSpec.fill(&spec)
                spec.edit("template", PodDefaults.fillTemplate)
            }
        },
        validation: { WorkloadValidation.controller($0) },
        statusValidation: WorkloadStatusValidation.replicated,
        warningTexts: { $1 == nil ? templateWarnings($0, nil) : [] })

    private static let controllerSpec = DefaultFields("core/v1.ReplicationControllerSpec")

    private static let podTemplate = KindRules(
        hasStatus: false, generationMembers: ["template"],
        defaults: { object in
            podTemplateFields.fill(&object)
            object.edit("template", PodDefaults.fillTemplate)
        },
        validation: { PodValidation.template($0["template"], "template") },
        warningTexts: { template, _ in PodWarnings.problems(template["template"], "template") })

    private static let podTemplateFields = DefaultFields("core/v1.PodTemplate")

    // MARK: DaemonSet

    private static let daemonSet = KindRules(
        initialStatus: [
            "currentNumberScheduled": 0, "numberMisscheduled": 0, "desiredNumberScheduled": 0,
            "numberReady": 0,
        ],
        generationMembers: ["spec"],
        stamp: countTemplates,
        defaults: { object in
            // `managedFields` lists the client as this annotation's manager, although the server increments the value.
            if object["metadata"]["annotations"][templateGeneration] == nil {
                object.edit("metadata") { Metadata.annotate(templateGeneration, "0", &$0) }
            }
            object.edit("spec") { spec in
                daemonSetSpec.fill(&spec)
                spec.edit("updateStrategy") { strategy in
                    updateStrategy.fill(&strategy)
                    let isRolling = strategy["type"].string == "RollingUpdate"
                    if isRolling { updateStrategy.setDefault("rollingUpdate", [:], in: &strategy) }
                    strategy.edit("rollingUpdate", isRolling ? daemonSurge.fill : noSurge.fill)
                }
                spec.edit("template", PodDefaults.fillTemplate)
            }
        },
        validation: { WorkloadValidation.daemonSet($0) },
        updateValidation: WorkloadValidation.immutableSelector,
        statusValidation: WorkloadStatusValidation.daemonSet,
        warningTexts: podWarnings)

    private static let templateGeneration = "deprecated.daemonset.template.generation"

    /// Increments the template generation annotation when the template changes.
    @Sendable private static func countTemplates(
        _ object: inout Value, _ old: Value?, _ context: StrategyContext
    ) {
        let known = old["metadata"]["annotations"][templateGeneration].string.flatMap { Int($0) }
        let isNew = object["spec"]["template"] != old["spec"]["template"]
        let generation = (known ?? 0).addingOrClamped(isNew ? 1 : 0)
        object["metadata"]["annotations"][templateGeneration] = .string("\(generation)")
    }

    private static let daemonSetSpec = DefaultFields("apps/v1.DaemonSetSpec")
    private static let updateStrategy = DefaultFields("apps/v1.DaemonSetUpdateStrategy")
    private static let daemonSurge = DefaultFields("apps/v1.RollingUpdateDaemonSet")
    private static let noSurge = DefaultFields(
        "apps/v1.RollingUpdateDaemonSet", only: ["maxUnavailable": 0, "maxSurge": 0])

    // MARK: StatefulSet

    private static let statefulSet = KindRules(
        initialStatus: ["replicas": 0, "availableReplicas": 0], generationMembers: ["spec"],
        nameRule: { Names.dns1123Label($0) },
        defaults: { object in
            object.edit("spec") { spec in
                statefulSetSpec.fill(&spec)
                spec.edit("updateStrategy") { strategy in
                    // `rollingUpdate` is added only if the client did not set `type`.
                    if strategy["type"] == nil {
                        statefulStrategy.setDefault("rollingUpdate", [:], in: &strategy)
                    }
                    statefulStrategy.fill(&strategy)
                    guard strategy["type"].string == "RollingUpdate" else { return }
                    strategy.edit("rollingUpdate", partition.fill)
                }
                spec.edit("persistentVolumeClaimRetentionPolicy", retention.fill)
                spec.edit("template", PodDefaults.fillTemplate)
                spec.editItems("volumeClaimTemplates") { claim in
                    claimTemplate.set("kind", "PersistentVolumeClaim", in: &claim)
                    claimTemplate.set("apiVersion", "v1", in: &claim)
                    ClaimDefaults.fill(&claim)
                }
            }
        },
        validation: { WorkloadValidation.statefulSet($0) },
        creationValidation: WorkloadValidation.newStatefulSet,
        updateValidation: WorkloadValidation.statefulSetUpdate,
        statusValidation: WorkloadStatusValidation.statefulSet,
        warningTexts: statefulWarnings)

    @Sendable private static func statefulWarnings(_ object: Value, _ old: Value?) -> [String] {
        (object["spec"]["revisionHistoryLimit"].int ?? 0 < 0
            ? [
                "spec.revisionHistoryLimit: a negative value retains all historical revisions; "
                    + "a value >= 0 is recommended"
            ] : []) + podWarnings(object, old)
    }

    private static let statefulSetSpec = DefaultFields("apps/v1.StatefulSetSpec")
    private static let statefulStrategy = DefaultFields("apps/v1.StatefulSetUpdateStrategy")
    private static let partition = DefaultFields("apps/v1.RollingUpdateStatefulSetStrategy")
    private static let retention = DefaultFields(
        "apps/v1.StatefulSetPersistentVolumeClaimRetentionPolicy")
    private static let claimTemplate = DefaultFields("core/v1.PersistentVolumeClaim")
}

/// Helpers for the labels and annotations that are set by strategies.
package enum Metadata {
    static let fields = DefaultFields("meta/v1.ObjectMeta")
    /// The metadata fields that clients set, apart from the name.
    package static let ofClients = ["labels", "annotations", "finalizers", "ownerReferences"]

    package static func annotate(_ key: String, _ text: String, _ metadata: inout Object) {
        put(key, text, in: "annotations", &metadata)
    }

    static func label(_ key: String, _ text: String, _ metadata: inout Object) {
        put(key, text, in: "labels", &metadata)
    }

    package static func addLabels(_ labels: [String: String], to metadata: inout Object) {
        for (key, text) in labels { label(key, text, &metadata) }
    }

    /// Sets `key` in a metadata map. The map stays sorted by key, which is the order in which Go writes maps.
    private static func put(
        _ key: String, _ text: String, in map: String, _ metadata: inout Object
    ) {
        var entries = metadata[map].object ?? Object()
        if entries[key].string == text { return }
        entries[key] = .string(text)
        fields.set(map, .object(entries.sorted), in: &metadata)
    }
}
