import Phrases

/// A piece of a drill's cluster, with its set-up scripts and its goals.
///
/// A part can be the application, an addition such as an Ingress, the objects that one fault needs,
/// or a building task. In a repair drill, each part works before the fault is injected, and must
/// work again after the repair.
package struct Part: Sendable {
    /// A condition on the cluster that must hold, with the texts that `check` prints about the
    /// condition.
    package struct Goal: Sendable {
        let state: String
        let line: Int
        /// The goal's name in the checklist of a building task.
        let name: Phrase?
        let missing: Phrase?
    }

    static let keys = [
        "pick", "addons", "etcd-members", "profile", "prepare", "about", "stays", "goal", "keep",
        "missing", "trial", "action", "lazy", "function",
    ]

    let addOns: [String]
    let etcdMembers: Int
    let profile: String?
    /// The shell functions that the hidden scripts and the goals' commands can call.
    let functions: [String]
    /// The scripts that create the part.
    let preparation: [String]
    let description: [Phrase]
    /// The texts that tell the learner what must not be changed.
    let stays: [Phrase]
    /// The conditions on the cluster that show that the part works.
    let goals: [Goal]
    /// The conditions on the cluster that show that the learner has not removed a safeguard, such
    /// as a NetworkPolicy.
    let protections: [Goal]
    let trial: [String]
    /// What the `trial` scripts do to test the learner's solution, as phrases that complete "after
    /// Kubarium ...", such as `rebooted the nodes`.
    let actions: [Phrase]
    /// Commands that remove a symptom without fixing its cause. The goals must not accept these
    /// commands as a repair.
    package let lazyRepairs: [String]

    init(_ file: DrillFile) throws(DrillError) {
        func goals(_ key: String) throws(DrillError) -> [Goal] {
            try file.groups(key, with: ["name", "missing"]).map { group throws(DrillError) in
                let head = group.entries[0]
                guard group.entries.count > 1 else {
                    throw file.error(head.line, "\(key): needs a line missing: or name: below it")
                }
                return Goal(
                    state: head.value, line: head.line, name: try group.optional("name")?.phrase,
                    missing: try group.optional("missing")?.phrase)
            }
        }
        let members = try file.optional("etcd-members")
        guard let count = Int(members?.value ?? "1") else {
            throw file.error(members?.line ?? 1, "etcd-members is a number")
        }
        addOns = file.all("addons").flatMap(\.words)
        etcdMembers = count
        profile = try file.optional("profile")?.value
        functions = file.all("function").map(\.value)
        preparation = file.all("prepare").map(\.value)
        description = file.all("about").map(\.phrase)
        stays = file.all("stays").map(\.phrase)
        self.goals = try goals("goal")
        protections = try goals("keep")
        actions = file.all("action").map(\.phrase)
        trial = file.all("trial").map(\.value)
        lazyRepairs = file.all("lazy").map(\.value)
    }
}

/// A problem that the drill's fictional user reports. `proof` is a condition on the cluster that
/// holds while the problem exists.
package struct Symptom: Sendable {
    /// Alternative wordings of the same report.
    var reports: [Phrase]
    package let proof: String

    /// Returns the symptoms that `file` defines with `symptom: NAME = REPORT`, by name. An entry
    /// `report: NAME = REPORT` adds another wording to a symptom.
    static func named(in file: DrillFile) throws(DrillError) -> [String: Symptom] {
        var symptoms: [String: Symptom] = [:]
        for (entry, proof) in try file.pairs("symptom", "proof") {
            let (name, report) = try file.named(entry)
            symptoms[name] = Symptom(reports: [report], proof: proof.value)
        }
        for entry in file.all("report") {
            let (name, report) = try file.named(entry)
            guard symptoms[name]?.reports.append(report) != nil else {
                throw file.error(entry.line, "this file has no symptom \(name)")
            }
        }
        return symptoms
    }
}
