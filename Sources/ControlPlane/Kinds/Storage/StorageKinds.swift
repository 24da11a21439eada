import API
import Encoding
import Simulation

/// Strategies for PersistentVolumes, PersistentVolumeClaims and StorageClasses.
///
/// Upstream: kubernetes pkg/apis/core/v1/defaults.go, pkg/apis/storage/v1/defaults.go and their
/// validation.
/// The finalizers that protect volumes in use are added by an admission plugin.
enum StorageKinds {
    static let rules: [String: any Strategy] = [
        "persistentvolumes": KindRules(
            initialStatus: ["phase": "Pending"], stamp: stampPhase, defaults: volume,
            validation: { PersistentVolumeValidation.problems($0) },
            updateValidation: { PersistentVolumeValidation.change($0, $1) },
            warningTexts: volumeWarnings),
        "persistentvolumeclaims": KindRules(
            initialStatus: ["phase": "Pending"], stamp: { claim, _, _ in pairSources(&claim) },
            defaults: ClaimDefaults.fill,
            validation: { ClaimValidation.spec(Field($0)["spec"]) },
            updateValidation: { ClaimValidation.change($0, $1) },
            statusValidation: { claim, _ in ClaimValidation.status(Field(claim)["status"]) },
            warningTexts: claimWarnings),
        "storageclasses.storage.k8s.io": KindRules(
            hasStatus: false, defaults: storageClass.fill, validation: classProblems,
            updateValidation: classUpdate),
    ].merging(DriverKinds.rules) { first, _ in first }

    // MARK: PersistentVolume

    private static let volumeFields = DefaultFields("core/v1.PersistentVolume")
    private static let volumeSpec = DefaultFields("core/v1.PersistentVolumeSpec")
    private static let status = DefaultFields("core/v1.PersistentVolumeStatus")

    @Sendable private static func volume(_ object: inout Object) {
        volumeFields.fill(&object)
        object.edit("spec") { spec in
            volumeSpec.fill(&spec)
            VolumeDefaults.fillSource(&spec)
        }
        object.edit("status", status.fill)
    }

    /// Sets the time of the last phase transition, unless the client has set it.
    ///
    /// Upstream: kubernetes pkg/registry/core/persistentvolume/strategy.go.
    @Sendable private static func stampPhase(
        _ object: inout Value, _ old: Value?, _ context: StrategyContext
    ) {
        let status = object["status"]
        let before = old?["status"]
        if status["phase"] != before["phase"] {
            let time = status["lastPhaseTransitionTime"]
            if time == nil || time == before["lastPhaseTransitionTime"] {
                object["status"]["lastPhaseTransitionTime"] = .string(
                    CivilTime(context.now).rfc3339)
            }
        } else if let time = before["lastPhaseTransitionTime"],
            status["lastPhaseTransitionTime"] == nil
        {
            object["status"]["lastPhaseTransitionTime"] = time
        }
    }

    @Sendable private static func volumeWarnings(_ object: Value, _ old: Value?) -> [String] {
        let spec = object["spec"]
        var texts = PersistentVolumeValidation.sources(spec).compactMap {
            VolumeWarnings.deprecation(of: $0, in: Field(object)["spec"])
        }
        if spec["persistentVolumeReclaimPolicy"].string == "Recycle" {
            texts.append(
                "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. "
                    + "Instead, the recommended approach is to use dynamic provisioning.")
        }
        return texts
    }

    private static let classAnnotation = "volume.beta.kubernetes.io/storage-class"

    @Sendable private static func claimWarnings(_ object: Value, _ old: Value?) -> [String] {
        var texts: [String] = []
        if object["metadata"]["annotations"][classAnnotation] != nil {
            texts.append(
                "metadata.annotations[\(classAnnotation)]: deprecated since v1.8; use "
                    + "\"storageClassName\" attribute instead")
        }
        let size = Field(object)["spec"]["resources"]["requests"].entry("storage")
        if let quantity = size.quantity, quantity.milliValue % 1000 != 0 {
            texts.append(
                "\(size.path): fractional byte value \(GoText.quoted(quantity.description)) is "
                    + "invalid, must be an integer")
        }
        return texts
    }

    private static let claimSpec = DefaultFields("core/v1.PersistentVolumeClaimSpec")
    /// The kinds that `dataSource` may refer to: a claim or a snapshot.
    private static let olderSources: [(group: String, kind: String)] = [
        ("", "PersistentVolumeClaim"), ("snapshot.storage.k8s.io", "VolumeSnapshot"),
    ]

    /// Keeps `dataSource` equal to the newer `dataSourceRef`, which may refer to any kind.
    ///
    /// Upstream: kubernetes pkg/api/persistentvolumeclaim/util.go NormalizeDataSources.
    @Sendable private static func pairSources(_ claim: inout Value) {
        claim.editObject {
            $0.edit("spec") { spec in
                if let source = spec["dataSource"],
                    !olderSources.contains(where: {
                        $0 == (source["apiGroup"].string ?? "", source["kind"].string ?? "")
                    })
                {
                    spec["dataSource"] = nil
                }
                // Cross-namespace data sources are behind a disabled feature gate.
                if spec["dataSourceRef"]["namespace"].string?.isEmpty == false {
                    spec["dataSourceRef"] = nil
                }
                if let source = spec["dataSource"] {
                    claimSpec.setDefault("dataSourceRef", source, in: &spec)
                } else if let source = spec["dataSourceRef"] {
                    claimSpec.set("dataSource", source, in: &spec)
                }
            }
        }
    }

    // MARK: StorageClass

    private static let storageClass = DefaultFields("storage/v1.StorageClass")

    @Findings
    @Sendable private static func classProblems(_ object: Value) -> [FieldError] {
        let storage = Field(object)
        let provisioner = storage["provisioner"]
        if provisioner.isEmpty { provisioner.required() }
        if !provisioner.isEmpty {
            let name = provisioner.text.lowercased()
            for problem in Names.qualifiedName(name) {
                provisioner.invalid(problem, showing: .string(name))
            }
        }
        parameters(storage["parameters"])
        if !storage["reclaimPolicy"].isEmpty {
            storage["reclaimPolicy"].mayBeOneOf("Delete", "Retain")
        }
        storage["volumeBindingMode"].mustBeSetToOneOf(Allowed.StorageClass.volumeBindingMode)
        topologies(storage["allowedTopologies"])
    }

    /// Validates the provisioner's parameters, whose number and size are limited.
    @Findings
    private static func parameters(_ map: Field) -> [FieldError] {
        if map.keys.count > 512 { .tooLong(map.path, limit: 512) }
        if map.keys.contains("") {
            map.invalid("field can not be empty.", showing: .string(""))
        }
        if map.keys.reduce(0, { $0 + $1.utf8.count + map.entry($1).text.utf8.count }) > 256 * 1024 {
            .tooLong(map.path, limit: 256 * 1024)
        }
    }

    /// Validates the allowed topologies, which may not have duplicate keys or values.
    @Findings
    private static func topologies(_ list: Field) -> [FieldError] {
        for term in list.items {
            let keys = Seen()
            for item in term["matchLabelExpressions"].items {
                item["values"].mustBeSet()
                let values = Seen()
                for value in item["values"].items { values.mustBeNew(value) }
                item["key"].mustObey(Names.qualifiedName)
                keys.mustBeNew(item["key"])
            }
        }
    }

    @Sendable private static func classUpdate(_ new: Value, _ old: Value) -> [FieldError] {
        ["parameters", "provisioner", "reclaimPolicy"].filter { new[$0] != old[$0] }
            .map { .forbidden(FieldPath($0), "updates to \($0) are forbidden.") }
            + Field(new)["volumeBindingMode"].mustNotChange(from: old["volumeBindingMode"])
    }
}
