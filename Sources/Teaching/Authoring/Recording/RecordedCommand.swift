import API
import Cluster
import Encoding
import Labs
import Machine
import Session
import Simulation
import Transcript

/// A command that the teacher has typed, with its output and its effects on the cluster.
struct RecordedCommand {
    /// The command as it appears in the lab's solution. It is rewritten to need no editor, and to
    /// contain no generated names or addresses.
    let solution: [String]
    /// The command's lines, and the text that its editor has saved.
    let typed: [String]
    let output: [String]
    let record: CommandRecord
    let hasFailed: Bool
    let writes: [History.Write]
    let addresses: Addresses
    /// The paths of the files that the command has written on the master.
    let files: [String]
    /// The commands that opened the nested shells in which the command was typed, the outermost first.
    var shells: [[String]] = []
    /// Whether the command has opened or left a shell, as `ssh` and `exit` do.
    var changesShell = false
    /// Whether the command belongs in the solution although it changes nothing.
    var reachesGoal = false

    /// Records a command that has just finished. Call this before the cluster's clock advances,
    /// because it reads the current objects. `written` is the text that the teacher has saved in an
    /// editor.
    init(
        _ command: Transcript.Command, _ result: ConsoleResult, written: [String],
        in session: LearnerSession
    ) {
        let writes = result.record.writes.compactMap { session.simulation.history[$0]?.write }
        let addresses = Addresses(in: session.cluster, besides: writes)
        self.writes = writes
        self.addresses = addresses
        typed = command.input + written
        output = result.output
        record = result.record
        hasFailed =
            command.prompt.isHost ? result.exitCode ?? 0 != 0 : !result.record.failedRuns.isEmpty
        files = result.record.ownEffects.compactMap { effect in
            guard case .write(let path) = effect.action, !path.hasPrefix("/dev/") else {
                return nil
            }
            return effect.container == nil && session.master.files.exists(path) ? path : nil
        }
        if command.isEditor,
            let file = command.input[0].split(separator: " ").last(where: { !$0.hasPrefix("-") })
        {
            solution =
                ["cat > \(file) <<'END_OF_FILE'"] + written.droppingEmptyEnd + ["END_OF_FILE"]
        } else if result.record.ownEffects.contains(where: { $0.subcommand == "edit" }),
            !writes.isEmpty
        {
            solution = [writes.compactMap(\.patchCommand).joined(separator: "; ")]
        } else {
            solution = command.prompt.isHost ? addresses.portable(command.input) : command.input
        }
    }

    /// The command's lines, plus the lines that enter and leave its nested shells.
    var fromMaster: [String] { shells.flatMap(\.self) + solution + shells.map { _ in "exit" } }

    /// Whether the command only prepares later ones: it sets a variable or kubectl's context, or starts a job in the background.
    var isSetting: Bool {
        !hasFailed && writes.isEmpty && shells.isEmpty && !changesShell
            && (typed[0].trimmed.hasSuffix("&")
                || record.ownEffects.contains {
                    $0.subcommand.hasPrefix("config/") && output.count <= 1
                        || $0.action == .change(.shell) && output.isEmpty
                })
    }

    var isRestart: Bool { record.ownEffects.contains { $0.subcommand == "rollout/restart" } }

    /// Whether the command has acted as a user other than the administrator.
    var isOfOtherUser: Bool { requests.contains { $0.user != "kubernetes-admin" } }

    /// The command's API requests, omitting those that name no resource.
    var requests: [Effect.Request] {
        record.ownEffects.compactMap {
            guard case .request(let request) = $0.action, !request.resource.isEmpty else {
                return nil
            }
            return request
        }
    }

    /// The command's HTTP requests. If there are none, this falls back to its connections, and then to its DNS lookups.
    /// Omits traffic to the API server or etcd, and connections within one pod, such as from a database client.
    var exchanges: [Effect] {
        func rank(_ effect: Effect) -> Int? {
            switch effect.action {
            case .http: 0
            case .connection(let target, _)
            where effect.container == nil || !target.hasPrefix("127."): 1
            case .lookup(let name, .ok) where name != "localhost": 2
            default: nil
            }
        }
        let effects = record.ownEffects.filter {
            !["kubectl", "etcdctl", "helm", "ssh"].contains($0.program)
        }
        guard let first = effects.compactMap(rank).min() else { return [] }
        return effects.filter { rank($0) == first }
    }

    /// Whether the command has made a lasting change. Creating an object and deleting it again, as
    /// `kubectl run --rm` does, is not a lasting change.
    var hasChanged: Bool {
        guard !writes.isEmpty else { return !hasFailed && record.mayHaveChanged && !onlyWaits }
        return writes.contains { write in
            let own = writes.filter { $0.subject == write.subject }
            return own.first?.old != nil || own.last?.stored != nil
        }
    }

    /// Whether the command only lets time pass, as `sleep` and `kubectl wait` do.
    var onlyWaits: Bool {
        !hasFailed && !record.hasStored
            && (record.runs.contains { $0.kind == .waits } || typed[0].hasPrefix("clock ")
                || record.ownEffects.contains {
                    ["wait", "rollout/status"].contains($0.subcommand)
                })
    }

    /// Whether the command needs running pods.
    var needsPods: Bool {
        !shells.isEmpty || requests.contains { ["pods/exec", "pods/log"].contains($0.resource) }
            || record.ownEffects.contains { if case .http = $0.action { true } else { false } }
    }
}

extension History.Write {
    /// The object after the write; nil if it is gone, or its deletion has begun.
    var stored: Value? {
        (new as? Value).flatMap { $0["metadata"]["deletionTimestamp"] == nil ? $0 : nil }
    }

    /// Whether the write deletes or evicts a pod that its controller then replaces.
    var isReplacement: Bool {
        subject.kind == "Pod" && stored == nil
            && (old as? Value)["metadata"]["ownerReferences"] != nil
    }

    /// If this write is an update, the first field that the update sets.
    var changedField: ObjectField? {
        ObjectField.writable(in: stored).first {
            old != nil && $0.links.value(in: old as? Value) != $0.value
        }
    }

    /// If this write is an update, a `did change` condition for one field that the update sets or
    /// removes. An example is `sets=spec.replicas=3`.
    var change: String? {
        let changed = changedField
        let removed = ObjectField.writable(in: old as? Value).first {
            stored != nil && $0.links.value(in: stored) == nil
        }
        guard let field = changed ?? removed else { return nil }
        let path = field.links.map { $0.key + ($0.index == nil ? "" : ".*") }.joined(separator: ".")
        let isWord = field.text.wholeMatch(of: /[\w.:\/-]+/) != nil && field.keys[0] != "data"
        return "sets=\(path)=" + (changed == nil ? "" : isWord ? field.text : "*")
    }

    /// A `kubectl patch` command that makes this change. It replaces `kubectl edit` in a solution.
    fileprivate var patchCommand: String? {
        func content(_ object: Value?) -> Object? {
            guard var content = object?.object else { return nil }
            content["status"] = nil
            content["metadata"] = [
                "labels": object["metadata"]["labels"] ?? [:],
                "annotations": object["metadata"]["annotations"] ?? [:],
            ]
            return content
        }
        guard let old = content(old as? Value), let new = content(stored) else { return nil }
        let patch = JSONWriter.compact(.object(MergePatch.create(from: old, to: new)))
        let text = String(decoding: patch, as: UTF8.self).shellQuoted
        return "kubectl patch \(subject.kubectlWords) --type=merge -p \(text)"
    }
}

extension [History.Write] {
    /// The writes, grouped by object. No group is empty.
    var byObject: [[History.Write]] {
        map(\.subject).distinct.map { subject in filter { $0.subject == subject } }
    }
}

extension History.Subject {
    /// The arguments that identify this object for kubectl, such as `pod web -n shop`.
    var kubectlWords: String { "\(kind.lowercased()) \(name)" + namespaceFlag(namespace) }

    /// The object that a test examines, and the commands that create it. For a CronJob, this is a
    /// Job that the test starts at once. For any other kind, it is the object itself.
    var run: (subject: History.Subject, preparation: [[String]]) {
        guard kind == "CronJob" else { return (self, []) }
        let job = History.Subject(kind: "Job", namespace: namespace, name: name + "-run")
        return (
            job, [[job.removal], ["kubectl create \(job.kubectlWords) --from=cronjob/\(name)"]]
        )
    }

    /// A command that deletes the object, if it exists.
    var removal: String { "kubectl delete \(kubectlWords) --ignore-not-found --now" }

    /// Returns the condition that this object passes `test`.
    func state(_ test: StateCondition.Test) -> StateCondition {
        StateCondition(
            kind: kind.lowercased(), name: name,
            namespace: namespace.isEmpty ? "default" : namespace, test: test)
    }
}

/// Returns kubectl's flag ` -n NAMESPACE`, or an empty string for the default namespace.
func namespaceFlag(_ namespace: String) -> String {
    ["", "default"].contains(namespace) ? "" : " -n " + namespace
}

extension Cluster {
    func cachedObject(_ subject: History.Subject) -> Value? {
        cachedObjects(called: subject.kind.lowercased(), in: subject.namespace)
            .first { $0.objectName == subject.name }
    }

    /// The objects of a built-in `resource`, in one namespace or in all.
    func cachedObjects(called resource: String, in namespace: String = "") -> [Value] {
        ResourceCatalog.shared.resource(called: resource).map {
            cachedObjects($0, namespace: namespace)
        } ?? []
    }
}

extension Value {
    var objectName: String { self["metadata"]["name"].string ?? "" }
    var objectNamespace: String { self["metadata"]["namespace"].string ?? "" }
}
