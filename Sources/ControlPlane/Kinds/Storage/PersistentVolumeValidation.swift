import API

/// Validates a PersistentVolume and updates to it.
///
/// Upstream: kubernetes pkg/apis/core/validation/validation.go ValidatePersistentVolumeSpec,
/// ValidatePersistentVolumeUpdate.
enum PersistentVolumeValidation {
    /// The fields of the spec that are not volume sources.
    private static let plainFields: Set<String> = [
        "accessModes", "capacity", "claimRef", "mountOptions", "nodeAffinity",
        "persistentVolumeReclaimPolicy", "storageClassName", "volumeAttributesClassName",
        "volumeMode",
    ]

    static func sources(_ spec: Value?) -> [String] {
        (spec.object ?? Object()).names.filter { !plainFields.contains($0) }
    }

    @Findings
    static func problems(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        ClaimValidation.modes(spec["accessModes"])
        capacity(spec["capacity"])
        if !spec["persistentVolumeReclaimPolicy"].isEmpty {
            spec["persistentVolumeReclaimPolicy"].mayBeOneOf(
                Allowed.PersistentVolumeSpec.persistentVolumeReclaimPolicy)
        }
        let affinity = spec["nodeAffinity"]
        if affinity.isSet {
            if affinity["required"].isSet {
                AffinityValidation.nodeSelector(affinity["required"])
            } else {
                affinity["required"].required("must specify required node constraints")
            }
        }
        source(spec)
        spec["storageClassName"].mayObey(Names.dns1123Subdomain)
        spec["volumeMode"].mayBeOneOf(Allowed.PersistentVolumeSpec.volumeMode)
        let attributes = spec["volumeAttributesClassName"]
        if attributes.isSet {
            if attributes.isEmpty {
                attributes.required("an empty string is disallowed")
            } else {
                attributes.mustObey(Names.dns1123Subdomain)
            }
            if !spec["csi"].isSet {
                spec["csi"].required(
                    "has to be specified when using volumeAttributesClassName")
            }
        }
    }

    @Findings
    private static func capacity(_ capacity: Field) -> [FieldError] {
        if capacity.isEmpty { capacity.required() }
        if capacity.keys != ["storage"] {
            capacity.notSupported(["storage"], showing: capacity.value ?? .null)
        }
        for name in capacity.keys { capacity.entry(name).mustBePositive() }
    }

    /// The volume sources, in the order in which upstream validates them. If several are set, each
    /// source after the first is reported as forbidden. A flexVolume is never reported in this way.
    private static let sourceOrder = [
        "hostPath", "gcePersistentDisk", "awsElasticBlockStore", "glusterfs", "flocker", "nfs",
        "rbd", "quobyte", "cephfs", "iscsi", "cinder", "fc", "flexVolume", "azureFile",
        "vsphereVolume", "photonPersistentDisk", "portworxVolume", "azureDisk", "scaleIO", "local",
        "storageos", "csi",
    ]

    @Findings
    private static func source(_ spec: Field) -> [FieldError] {
        let kinds = sourceOrder.filter { spec[$0].isSet }
        for kind in kinds {
            if kind == kinds.first || kind == "flexVolume" {
                // Upstream's internal type has a different name for this source.
                source(
                    kind == "gcePersistentDisk" ? spec.named(kind, "persistentDisk") : spec[kind],
                    kind)
            } else {
                (kind == "cephfs" ? spec.named(kind, "cephFS") : spec[kind])
                    .forbidden("may not specify more than 1 volume type")
            }
        }
        if kinds.isEmpty { spec.required("must specify a volume type") }
        if kinds.first == "local", !spec["nodeAffinity"].isSet {
            spec["nodeAffinity"].required("Local volume requires node affinity")
        }
        if spec["hostPath"]["path"].text == "/",
            spec["persistentVolumeReclaimPolicy"].text == "Recycle"
        {
            spec["persistentVolumeReclaimPolicy"].forbidden(
                "may not be 'recycle' for a hostPath mount of '/'")
        }
    }

    /// The extra checks for a PersistentVolume's source, in addition to the checks shared with pod volumes.
    @Findings
    private static func source(_ source: Field, _ kind: String) -> [FieldError] {
        VolumeSources.problems(source, kind)
        switch kind {
        case "local":
            source["path"].mustBeSet()
            source["path"].mustNotGoBack()
        case "csi": source["volumeHandle"].mustBeSet()
        case "iscsi": if source["secretRef"].isSet { source["secretRef"]["name"].mustBeSet() }
        case "cinder", "storageos":
            if source["secretRef"].isSet { source["secretRef"]["namespace"].mustBeSet() }
        case "azureFile":
            if source["secretNamespace"].isSet { source["secretNamespace"].mustBeSet() }
        case "glusterfs":
            let namespace = source["endpointsNamespace"]
            if namespace.isSet, namespace.isEmpty {
                namespace.invalid(
                    "if the endpointnamespace is set, it must be a valid namespace name")
            } else {
                namespace.mayObey(Names.dns1123Label)
            }
        default: []
        }
    }

    /// Validates an update. The volume source is immutable, but fields such as the capacity may change.
    @Findings
    static func change(_ new: Value, _ old: Value) -> [FieldError] {
        if sources(new["spec"]) != sources(old["spec"])
            || sources(old["spec"]).contains(where: { new["spec"][$0] != old["spec"][$0] })
        {
            .forbidden(
                "spec.persistentvolumesource",
                "spec.persistentvolumesource is immutable after creation"
                    + GoStruct.difference(
                        old["spec"], new["spec"], as: "core/v1.PersistentVolumeSpec",
                        hidden: plainFields))
        }
        // Upstream's error paths for these two fields omit `spec`.
        Field(new["spec"]["volumeMode"], "volumeMode").mustNotChange(
            from: old["spec"]["volumeMode"])
        if let affinity = old["spec"]["nodeAffinity"] {
            let now = new["spec"]["nodeAffinity"]
            if now != affinity {
                .invalid(
                    "nodeAffinity", GoStruct.shown(now, as: "core/v1.VolumeNodeAffinity"),
                    "field is immutable, except for updating from beta label to GA")
            }
        }
    }
}
