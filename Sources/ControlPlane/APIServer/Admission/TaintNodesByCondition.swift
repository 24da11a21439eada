import API

/// Taints a new node, so that it gets no pods until its kubelet reports that it is ready.
///
/// Upstream: kubernetes plugin/pkg/admission/nodetaint.
struct TaintNodesByCondition: AdmissionPlugin {
    let name = "TaintNodesByCondition"
    let resources: [String]? = ["nodes"]

    func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.operation == .create, request.isFor("nodes"), var node = request.object else {
            return
        }
        var taints = node["spec"]["taints"].array ?? []
        let taint: Value = ["key": "node.kubernetes.io/not-ready", "effect": "NoSchedule"]
        guard !taints.contains(taint) else { return }
        taints.append(taint)
        node["spec"]["taints"] = .array(taints)
        request.object = node
    }
}

/// Adds finalizers that prevent the deletion of claims, volumes and VolumeAttributesClasses while they are in use.
///
/// Upstream: kubernetes plugin/pkg/admission/storage/storageobjectinuseprotection.
struct StorageObjectInUseProtection: AdmissionPlugin {
    let name = "StorageObjectInUseProtection"
    let resources: [String]? = [
        "persistentvolumeclaims", "persistentvolumes", "volumeattributesclasses",
    ]

    func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.operation == .create, var object = request.object else { return }
        let finalizer: Value
        if request.isFor("persistentvolumeclaims") {
            finalizer = "kubernetes.io/pvc-protection"
        } else if request.isFor("persistentvolumes") {
            finalizer = "kubernetes.io/pv-protection"
        } else if request.isFor("volumeattributesclasses", group: "storage.k8s.io") {
            finalizer = "kubernetes.io/vac-protection"
        } else {
            return
        }
        let finalizers = object["metadata"]["finalizers"].array ?? []
        guard !finalizers.contains(finalizer) else { return }
        object["metadata"]["finalizers"] = .array(finalizers + [finalizer])
        request.object = object
    }
}
