import API

/// Adds time-limited tolerations of the not-ready and unreachable taints to pods that lack them.
///
/// Upstream: kubernetes plugin/pkg/admission/defaulttolerationseconds.
struct DefaultTolerationSeconds: AdmissionPlugin {
    let name = "DefaultTolerationSeconds"
    let resources: [String]? = ["pods"]

    var seconds = (notReady: 300, unreachable: 300)

    func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        // The plugin also runs on update, so that a pod keeps these tolerations when it is replaced from its manifest.
        guard [.create, .update].contains(request.operation), request.isFor("pods"),
            var pod = request.object
        else { return }
        var tolerations = pod["spec"]["tolerations"].array ?? []
        let given = tolerations
        let taints = [
            ("node.kubernetes.io/not-ready", seconds.notReady),
            ("node.kubernetes.io/unreachable", seconds.unreachable),
        ]
        for (taint, seconds) in taints where !given.contains(where: { Self.tolerates($0, taint) }) {
            tolerations.append([
                "key": .string(taint), "operator": "Exists", "effect": "NoExecute",
                "tolerationSeconds": .int(Int64(seconds)),
            ])
        }
        guard tolerations.count != given.count else { return }
        pod["spec"]["tolerations"] = .array(tolerations)
        request.object = pod
    }

    private static func tolerates(_ toleration: Value, _ taint: String) -> Bool {
        let key = toleration["key"].string ?? ""
        let effect = toleration["effect"].string ?? ""
        return (key.isEmpty || key == taint) && (effect.isEmpty || effect == "NoExecute")
    }
}
