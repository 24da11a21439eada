import API
import TestSupport
import Testing

@testable import APIServer
@testable import Kinds

@Suite("Kinds against the recordings", .contained)
struct KindsTests {
    /// Returns a recorded object without the fields that the registry, admission and controllers add.
    private func bare(_ object: Value) -> Value {
        var object = object
        for name in ["uid", "resourceVersion", "creationTimestamp", "generation", "managedFields"] {
            object["metadata"][name] = nil
        }
        object["metadata"]["namespace"] = nil
        object["status"] = nil
        if object["metadata"]["annotations"].object?.isEmpty == true {
            object["metadata"]["annotations"] = nil
        }
        return object
    }

    private func compare(
        _ manifest: Value, _ recorded: Value, sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let ours = try Draft(manifest, uid: recorded["metadata"]["uid"].string ?? "")
        #expect(ours.errors.isEmpty, sourceLocation: sourceLocation)
        let left = YAMLWriter.write(bare(ours.object))
        let right = YAMLWriter.write(bare(recorded))
        #expect(left == right, sourceLocation: sourceLocation)
    }

    @Test(
        "workloads get the recorded defaults",
        arguments: [
            ("14-daemonset.txt", "ssd-monitor.yaml", "kubectl get ds ssd-monitor -o yaml"),
            ("17-cronjob.txt", "cron.yaml", "kubectl get cronjob batch-job-every-minute -o yaml"),
        ])
    func workloads(file: String, manifest: String, command: String) throws {
        let given = try Recordings.objects(of: "cat " + manifest, in: file)
        let recorded = try Recordings.objects(of: command, in: file)
        try compare(try #require(given.last), try #require(recorded.first))
    }

    @Test("a deployment gets the recorded defaults")
    func deployment() throws {
        let file = "13-deployment.txt"
        let given = try Recordings.objects(of: "cat kubia-deployment-v1.yaml", in: file)
        var recorded = try #require(
            Recordings.objects(of: "kubectl get deploy kubia -o yaml", in: file).first)
        recorded["metadata"]["annotations"] = nil
        try compare(try #require(given.first), recorded)
    }

    @Test("a stateful set and its claim templates get the recorded defaults")
    func statefulSet() throws {
        let file = "15-statefulset.txt"
        let given = try Recordings.objects(of: "cat sts.yaml", in: file)
        let recorded = try Recordings.objects(of: "kubectl get sts kubia -o yaml", in: file)
        let manifest = try #require(given.first { $0["kind"].string == "StatefulSet" })
        try compare(manifest, try #require(recorded.first))
    }

    @Test("a job gets its selector and labels as recorded")
    func job() throws {
        let file = "04-job-raw-and-output-formats.txt"
        let given = try Recordings.objects(of: "cat my-job.yaml", in: file)
        let recorded = try Recordings.objects(of: "kubectl get job my-job -o json", in: file)
        try compare(try #require(given.first), try #require(recorded.first))
    }

    @Test("a service gets the recorded defaults")
    func service() throws {
        let file = "18-service-endpoints.txt"
        let given = try Recordings.objects(of: "cat svc.yaml", in: file)
        var recorded = try #require(
            Recordings.objects(of: "kubectl get svc web -o yaml", in: file).first)
        recorded["spec"]["clusterIP"] = nil
        recorded["spec"]["clusterIPs"] = nil
        try compare(try #require(given.last { $0["kind"].string == "Service" }), recorded)
    }

    @Test(
        "pods get the recorded defaults",
        arguments: [
            ("kubia-manual.yaml", "kubia-manual"), ("full-pod.yaml", "full"),
        ])
    func pods(manifest: String, name: String) throws {
        let file = "10-pod.txt"
        let given = try Recordings.objects(of: "cat " + manifest, in: file)
        var recorded = try #require(
            Recordings.objects(of: "kubectl get po \(name) -o yaml", in: file).first)
        withoutAdmission(&recorded)
        var pod = try #require(given.first)
        pod["spec"]["tolerations"] = nil
        try compare(pod, recorded)
    }

    /// Removes the fields that the scheduler and admission plugins add.
    private func withoutAdmission(_ pod: inout Value) {
        for name in [
            "nodeName", "preemptionPolicy", "priority", "serviceAccount",
            "serviceAccountName", "tolerations",
        ] {
            pod["spec"][name] = nil
        }
        func isToken(_ item: Value) -> Bool {
            item["name"].string?.hasPrefix("kube-api-access-") == true
        }
        let volumes = (pod["spec"]["volumes"].array ?? []).filter { !isToken($0) }
        pod["spec"]["volumes"] = volumes.isEmpty ? nil : .array(volumes)
        for list in ["containers", "initContainers"] {
            guard var items = pod["spec"][list].array else { continue }
            for index in items.indices {
                let mounts = (items[index]["volumeMounts"].array ?? []).filter { !isToken($0) }
                items[index]["volumeMounts"] = mounts.isEmpty ? nil : .array(mounts)
            }
            pod["spec"][list] = .array(items)
        }
    }

    /// Returns the validation errors that kubectl printed as bullet points, except errors about metadata.
    private func bullets(of command: String, in file: String) throws -> [String] {
        try Recordings.output(of: command, in: file).split(separator: "\n")
            .filter { $0.hasPrefix("* ") && !$0.hasPrefix("* metadata.") }
            .map { String($0.dropFirst(2)) }
    }

    @Test(
        "all errors of a manifest are reported together, with the recorded wording",
        arguments: [
            ("30-errors.txt", "invalid.yaml"), ("18-service-endpoints.txt", "badsvc.yaml"),
        ])
    func invalid(file: String, manifest: String) throws {
        let given = try Recordings.objects(of: "cat " + manifest, in: file)
        let draft = try Draft(try #require(given.first))
        #expect(
            try draft.errors.map(\.description)
                == bullets(of: "kubectl create -f " + manifest, in: file))
    }

    @Test(
        "invalid inline manifests are rejected with the recorded wording",
        arguments: [
            (
                #"{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"nosel"},"spec":{"template":{"spec":{"containers":[{"name":"c","image":"i"}]}}}}"#,
                "30-errors.txt"
            ),
            (
                #"{"apiVersion":"v1","kind":"Service","metadata":{"name":"twoports"},"spec":{"ports":[{"port":80},{"port":81}]}}"#,
                "30-errors.txt"
            ),
            (
                #"{"apiVersion":"batch/v1","kind":"CronJob","metadata":{"name":"c"},"spec":{"schedule":"61 * * * *","jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"c","image":"i"}]}}}}}}"#,
                "30-errors.txt"
            ),
            (
                #"{"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"bad"},"spec":{"accessModes":[]}}"#,
                "22-pv-pvc-storageclass.txt"
            ),
            (
                #"{"apiVersion":"v1","kind":"Secret","metadata":{"name":"badtls"},"type":"kubernetes.io/tls","data":{"x":"YQ=="}}"#,
                "20-configmap-secret.txt"
            ),
        ])
    func inline(json: String, file: String) throws {
        let draft = try Draft(JSONParser.parse(json))
        #expect(
            try draft.errors.map(\.description)
                == bullets(of: "kubectl create -f - <<< '\(json)'", in: file))
    }

    @Test(
        "a change of an immutable field is reported with the recorded diff",
        arguments: [
            #"{"spec":{"nodeName":"node-2"}}"#,
            #"{"spec":{"containers":[{"name":"kubia","env":[{"name":"X","value":"1"}]}]}}"#,
        ])
    func difference(patch: String) throws {
        let file = "10-pod.txt"
        let recorded = try Recordings.objects(of: "kubectl get po kubia-manual -o yaml", in: file)
        var draft = try Draft(try #require(recorded.first))
        // Assign the pod to the node that it had in the recorded diff.
        draft.object["spec"]["nodeName"] = "node-1"
        let problems = try draft.problems { pod in
            if patch.contains("node-2") {
                pod["spec"]["nodeName"] = "node-2"
            } else {
                var container = pod["spec"]["containers"].array?.first ?? .null
                container["env"] = [["name": "X", "value": "1"]]
                pod["spec"]["containers"] = [container]
            }
        }
        let output = try Recordings.output(
            of: "kubectl patch pod kubia-manual -p '\(patch)'", in: file)
        #expect(problems.count == 1)
        #expect(output.contains("is invalid: \(problems.first ?? "")"))
    }
}

@Suite("Kinds", .contained)
struct KindRulesTests {
    private func pod(_ container: Value = ["name": "c", "image": "nginx"]) -> Value {
        [
            "apiVersion": "v1", "kind": "Pod", "metadata": ["name": "p"],
            "spec": ["containers": [container]],
        ]
    }

    @Test(
        "the default imagePullPolicy depends on the image's tag",
        arguments: [
            ("nginx", "Always"), ("nginx:latest", "Always"), ("nginx:1.27", "IfNotPresent"),
            ("registry:5000/nginx", "Always"), ("registry:5000/nginx:1", "IfNotPresent"),
            ("nginx@sha256:00", "IfNotPresent"),
        ])
    func pullPolicy(image: String, policy: String) {
        #expect(ContainerDefaults.pullPolicy(image: image) == policy)
    }

    @Test("defaulted fields are inserted in the schema's order")
    func order() throws {
        let draft = try Draft(pod())
        let kind = GroupVersionKind(group: "", version: "v1", kind: "Pod")
        let canonical = try Schema.shared.decode(draft.object, as: kind).value
        #expect(JSONWriter.text(draft.object) == JSONWriter.text(canonical))
    }

    @Test("defaulting twice has the same result as defaulting once")
    func idempotent() throws {
        let once = try Draft(pod()).object
        var twice = once
        PodStrategy().setDefaults(&twice)
        #expect(JSONWriter.text(once) == JSONWriter.text(twice))
    }

    @Test("a pod's QoS class is derived from its requests and limits")
    func qos() throws {
        func classOf(_ resources: Value) throws -> String? {
            var container: Value = ["name": "c", "image": "i"]
            container["resources"] = resources
            return try Draft(pod(container)).object["status"]["qosClass"].string
        }
        #expect(try classOf([:]) == "BestEffort")
        #expect(try classOf(["requests": ["cpu": "1"]]) == "Burstable")
        #expect(try classOf(["limits": ["cpu": "1", "memory": "1Gi"]]) == "Guaranteed")
        // Pod-level resources take precedence over those of the containers.
        var whole = pod(["name": "c", "image": "i", "resources": ["requests": ["cpu": "2"]]])
        whole["spec"]["resources"] = ["limits": ["cpu": "2", "memory": "1Gi"]]
        #expect(try Draft(whole).object["status"]["qosClass"].string == "Guaranteed")
    }

    @Test("contradictory security settings are rejected")
    func securityContext() throws {
        var container: Value = ["name": "c", "image": "i"]
        container["securityContext"] = [
            "privileged": true, "allowPrivilegeEscalation": false, "procMount": "Unmasked",
            "runAsUser": -1, "seccompProfile": ["type": "Localhost"],
        ]
        var object = pod(container)
        object["spec"]["securityContext"] = ["supplementalGroups": [-1]]
        let errors = try Draft(object).errors.map { "\($0.path): \($0.detail)" }
        let start = "spec.containers[0].securityContext"
        #expect(
            errors == [
                "\(start).runAsUser: must be between 0 and 2147483647, inclusive",
                "\(start).procMount: `hostUsers` must be false to use `Unmasked`",
                "\(start).seccompProfile.localhostProfile: must be set when seccomp type is Localhost",
                "\(start): cannot set `allowPrivilegeEscalation` to false and `privileged` to true",
                "spec.securityContext.supplementalGroups[0]: must be between 0 and 2147483647, inclusive",
            ])
    }

    @Test("an update may change a pod's image, but not its node")
    func podUpdate() throws {
        let draft = try Draft(pod())
        let image = try draft.problems { pod in
            pod["spec"]["containers"] = [
                ["name": "c", "image": "nginx:2", "imagePullPolicy": "Always"]
            ]
        }
        #expect(image == [])
        let node = try draft.problems { $0["spec"]["nodeName"] = "n" }
        #expect(node.count == 1)
        #expect(node[0].hasPrefix("spec: Forbidden: pod updates may not change fields other than"))
        let grown = try draft.problems { pod in
            pod["spec"]["containers"] = [
                ["name": "c", "image": "i"], ["name": "d", "image": "i"],
            ]
        }
        #expect(
            grown == ["spec.containers: Forbidden: pod updates may not add or remove containers"])
    }

    @Test("a change of an immutable field is rejected")
    func immutable() throws {
        let map = try Draft([
            "apiVersion": "v1", "kind": "ConfigMap", "metadata": ["name": "m"],
            "data": ["x": "1"], "immutable": true,
        ])
        #expect(
            try map.problems { $0["data"]["x"] = "2" }
                == ["data: Forbidden: field is immutable when `immutable` is set"])
        let secret = try Draft([
            "apiVersion": "v1", "kind": "Secret", "metadata": ["name": "s"],
            "stringData": ["a": "b"],
        ])
        #expect(secret.object["data"] == ["a": "Yg=="])
        #expect(secret.object["stringData"] == nil)
        #expect(
            try secret.problems { $0["type"] = "Other" }
                == ["type: Invalid value: \"Other\": field is immutable"])
        let service = try Draft([
            "apiVersion": "v1", "kind": "Service", "metadata": ["name": "s"],
            "spec": ["clusterIP": "10.96.0.7", "ports": [["port": 80]]],
        ])
        #expect(
            try service.problems { $0["spec"]["clusterIP"] = "10.96.77.77" }
                == [
                    "spec.clusterIPs[0]: Invalid value: [\"10.96.77.77\"]: may not change once set"
                ])
        let dropped = try service.problems { service in
            service["spec"]["clusterIP"] = nil
            service["spec"]["clusterIPs"] = nil
        }
        #expect(dropped == [])
    }

    @Test("a binding's roleRef is immutable")
    func roleRef() throws {
        let binding = try Draft([
            "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding",
            "metadata": ["name": "b", "namespace": "d"],
            "roleRef": ["kind": "Role", "name": "r"], "subjects": [["kind": "User", "name": "u"]],
        ])
        #expect(binding.errors.isEmpty)
        #expect(binding.object["subjects"].array?.first?["apiGroup"].string?.isEmpty == false)
        let problems = try binding.problems { $0["roleRef"]["name"] = "q" }
        #expect(problems.count == 1)
        #expect(problems[0].hasSuffix("cannot change roleRef"))
    }

    @Test(
        "valid cron schedules are accepted, and invalid ones get upstream's error message",
        arguments: [
            ("*/5 * * * *", nil), ("0 0 1 jan mon-fri", nil), ("@hourly", nil),
            ("nonsense", "expected exactly 5 fields, found 1: [nonsense]"),
            ("61 * * * *", "end of range (61) above maximum (59): 61"),
            (
                "* * * * x",
                "failed to parse int from x: strconv.Atoi: parsing \"x\": invalid syntax"
            ),
            ("5-1 * * * *", "beginning of range (5) beyond end of range (1): 5-1"),
        ] as [(String, String?)])
    func schedules(schedule: String, problem: String?) {
        var found: String?
        if case .failure(let failure) = CronSchedule.parse(schedule) { found = failure.text }
        #expect(found == problem)
    }

    @Test("deleting an unscheduled pod marks the pod for deletion with no grace period")
    func gracePeriod() throws {
        let strategy = PodStrategy()
        var pod = try Draft(pod()).object
        #expect(strategy.gracePeriodSeconds(for: pod, requested: nil) == 0)
        pod["spec"]["nodeName"] = "n"
        #expect(strategy.gracePeriodSeconds(for: pod, requested: nil) == 30)
        #expect(strategy.gracePeriodSeconds(for: pod, requested: 0) == 0)
        #expect(strategy.gracePeriodSeconds(for: pod, requested: 5) == 5)
        pod["status"]["phase"] = "Succeeded"
        #expect(strategy.gracePeriodSeconds(for: pod, requested: nil) == 0)
    }

    @Test("defaulting is idempotent even for malformed objects, and every kind rejects bad names")
    func robustness() {
        let hostile: [Value] = [
            [:], ["spec": 1], ["spec": [], "metadata": "x"], .null, "text",
            ["metadata": [:], "spec": ["containers": [1, [:]], "template": [:], "ports": [[:]]]],
        ]
        for resource in ResourceCatalog.shared.resources {
            let strategy = ServedResources.strategy(for: resource.groupVersionResource)
            for var object in hostile {
                strategy.setDefaults(&object)
                let once = object
                strategy.setDefaults(&object)
                #expect(object == once, "\(resource.name)")
                #expect(!strategy.nameProblems("x/..", isPrefix: true).isEmpty, "\(resource.name)")
                if let rules = strategy as? KindRules { _ = rules.validation?(object) }
            }
        }
    }
}
