import API
import Simulation

/// Strategies for the CSI kinds, such as CSIDriver, CSINode and VolumeAttachment.
///
/// Upstream: kubernetes pkg/apis/storage/v1/defaults.go and validation/validation.go.
enum DriverKinds {
    static let rules: [String: any Strategy] = [
        "csidrivers.storage.k8s.io": KindRules(
            hasStatus: false, allowsUnconditionalUpdate: false, stamp: countChanges,
            defaults: { $0.edit("spec", driverSpec.fill) }, validation: { driver(Field($0)) },
            updateValidation: { new, old in
                // Upstream's error path misspells the first of these fields.
                [
                    ("attachRequired", "attachedRequired"),
                    ("volumeLifecycleModes", "volumeLifecycleModes"),
                ]
                .flatMap { name, shown in
                    Field(new["spec"][name], FieldPath("spec").child(shown))
                        .mustNotChange(from: old["spec"][name])
                }
            }),
        "csinodes.storage.k8s.io": KindRules(
            hasStatus: false, allowsUnconditionalUpdate: false,
            validation: { drivers(Field($0)["spec"]["drivers"]) },
            updateValidation: driverChange),
        "csistoragecapacities.storage.k8s.io": KindRules(
            hasStatus: false, allowsUnconditionalUpdate: false, validation: { capacity(Field($0)) },
            updateValidation: { new, old in
                ["nodeTopology", "storageClassName"].flatMap {
                    Field(new)[$0].mustNotChange(from: old[$0])
                }
            }),
        "volumeattachments.storage.k8s.io": KindRules(
            initialStatus: ["attached": false], metadataKeptByStatus: Metadata.ofClients,
            allowsUnconditionalUpdate: false, validation: { attachment(Field($0)["spec"]) },
            creationValidation: { newAttachment(Field($0)["spec"]) },
            updateValidation: {
                Field($0)["spec"].mustNotChange(
                    from: $1["spec"], shownAs: "storage/v1.VolumeAttachmentSpec")
            }),
        "volumeattributesclasses.storage.k8s.io": KindRules(
            hasStatus: false, validation: { attributes(Field($0)) },
            updateValidation: { new, old in
                ["driverName", "parameters"].filter { new[$0] != old[$0] }.map {
                    .forbidden(FieldPath($0), "updates to \($0) are forbidden.")
                }
            }),
    ]

    private static let driverSpec = DefaultFields("storage/v1.CSIDriverSpec")

    /// A CSIDriver's generation starts at 0 and increases with each change.
    @Sendable private static func countChanges(
        _ driver: inout Value, _ old: Value?, _ context: StrategyContext
    ) {
        guard let old, driver["spec"] != old["spec"] else { return }
        let generation = (old["metadata"]["generation"].int ?? 0).addingOrClamped(1)
        driver.editObject {
            $0.edit("metadata") {
                Metadata.fields.set("generation", .int(Int64(generation)), in: &$0)
            }
        }
    }

    @Findings
    private static func driver(_ driver: Field) -> [FieldError] {
        let spec = driver["spec"]
        spec["attachRequired"].mustBeSet()
        spec["fsGroupPolicy"].mayBeOneOf("File", "None", "ReadWriteOnceWithFSType")
        if let seconds = spec["nodeAllocatableUpdatePeriodSeconds"].number, seconds < 10 {
            spec["nodeAllocatableUpdatePeriodSeconds"].invalid(
                "must be greater than or equal to 10 seconds")
        }
        let audiences = Seen()
        for request in spec["tokenRequests"].items {
            audiences.mustBeNew(request["audience"])
            if let seconds = request["expirationSeconds"].number {
                if seconds < 600 {
                    request["expirationSeconds"].invalid(
                        "may not specify a duration less than 10 minutes")
                } else if seconds > 1 << 32 {
                    request["expirationSeconds"].invalid(
                        "may not specify a duration larger than 2^32 seconds")
                }
            }
        }
        for mode in spec["volumeLifecycleModes"].items {
            Field(mode.value, spec["volumeLifecycleModes"].path)
                .mayBeOneOf("Ephemeral", "Persistent")
        }
    }

    /// Validates a CSINode update. Drivers may be added or removed. An existing one may change only its volume limit.
    @Sendable private static func driverChange(_ new: Value, _ old: Value) -> [FieldError] {
        func fixed(_ node: Value) -> [Value] {
            (node["spec"]["drivers"].array ?? []).map { driver in
                var driver = driver
                driver["allocatable"] = nil
                return driver
            }
        }
        let before = fixed(old)
        return fixed(new).filter { driver in
            before.contains { $0["name"] == driver["name"] && $0 != driver }
        }.map {
            .invalid(
                "spec.drivers", GoStruct.shown($0, as: "storage/v1.CSINodeDriver"),
                "field is immutable")
        }
    }

    @Findings
    private static func drivers(_ drivers: Field) -> [FieldError] {
        let names = Seen()
        for driver in drivers.items {
            driver["name"].mustBeDriverName()
            driver["nodeID"].mustBeSet()
            if driver["nodeID"].text.utf8.count > 256 {
                .tooLong(driver["nodeID"].path, limit: 256)
            }
            driver["allocatable"]["count"].mustNotBeNegative()
            for key in driver["topologyKeys"].items { key.mustObey(Names.qualifiedName) }
            names.mustBeNew(driver["name"])
        }
    }

    @Findings
    private static func capacity(_ capacity: Field) -> [FieldError] {
        capacity["storageClassName"].mustObey(Names.dns1123Subdomain)
        capacity["capacity"].mustBeAmount()
        capacity["nodeTopology"].mustBeSelector()
    }

    private static let sourceText =
        "must specify exactly one of inlineVolumeSpec and persistentVolumeName"

    @Findings
    private static func attachment(_ spec: Field) -> [FieldError] {
        let source = spec["source"]
        let name = source["persistentVolumeName"]
        let inline = source["inlineVolumeSpec"]
        spec["attacher"].mustBeSet()
        spec["nodeName"].mustObey(Names.dns1123Subdomain)
        if !name.isSet, !inline.isSet {
            source.required(sourceText)
        } else if name.isSet, inline.isSet {
            source.forbidden(sourceText)
        } else if name.isSet, name.isEmpty {
            name.required("must specify non empty persistentVolumeName")
        }
    }

    /// Checks that apply only to new VolumeAttachments. Existing ones may violate them.
    @Findings
    private static func newAttachment(_ spec: Field) -> [FieldError] {
        spec["attacher"].mustBeDriverName()
        spec["source"]["persistentVolumeName"].mustObeyIfSet(Names.dns1123Subdomain)
    }

    @Findings
    private static func attributes(_ item: Field) -> [FieldError] {
        let driver = item["driverName"]
        if driver.isEmpty { driver.required() }
        let name = driver.text.lowercased()
        for problem in Names.qualifiedName(name) where !name.isEmpty {
            driver.invalid(problem, showing: .string(name))
        }
        item["parameters"].mustBeSet("must contain at least one key/value pair")
    }
}
