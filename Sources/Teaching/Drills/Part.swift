/// Something that works before the fault is planted, and must work again: the application, an addition
/// to it such as an Ingress, or what one fault brings along.
package struct Part: Sendable {
    /// A state that must hold, and what `check` says while it does not.
    package struct Goal: Sendable {
        let state: String
        let missing: Wording
    }

    static let keys = [
        "pick", "addons", "etcd-members", "profile", "prepare", "about", "stays", "goal", "keep",
        "missing",
        "trial", "lazy",
    ]

    let addOns: [String]
    let etcdMembers: Int
    /// The name of the profile whose cluster it needs.
    let profile: String?
    /// Scripts that make it.
    let preparation: [String]
    /// What the task tells about it.
    let description: [Wording]
    /// What the task says must stay.
    let stays: [Wording]
    /// That it works.
    let goals: [Goal]
    /// That no protection was removed.
    let protections: [Goal]
    let trial: [String]
    /// Commands that get rid of a symptom, and must not count as a repair.
    package let lazyRepairs: [String]

    init(_ file: DrillFile) throws(DrillError) {
        func goals(_ key: String) throws(DrillError) -> [Goal] {
            try file.pairs(key, "missing").map { Goal(state: $0.value, missing: $1.wording) }
        }
        let members = try file.optional("etcd-members")
        guard let count = Int(members?.value ?? "1") else {
            throw file.error(members?.line ?? 1, "etcd-members is a number")
        }
        (addOns, etcdMembers) = (file.all("addons").flatMap(\.words), count)
        profile = try file.optional("profile")?.value
        preparation = file.all("prepare").map(\.value)
        (description, stays) = (file.all("about").map(\.wording), file.all("stays").map(\.wording))
        (self.goals, protections) = (try goals("goal"), try goals("keep"))
        (trial, lazyRepairs) = (file.all("trial").map(\.value), file.all("lazy").map(\.value))
    }
}

/// What a user reports, and the state that proves the report true.
package struct Symptom: Sendable {
    let report: Wording
    package let proof: String

    /// The `symptom:` entries of `file` that have the form `NAME = REPORT`, by name.
    static func named(in file: DrillFile) throws(DrillError) -> [String: Symptom] {
        var symptoms: [String: Symptom] = [:]
        for (entry, proof) in try file.pairs("symptom", "proof") {
            guard let parts = entry.value.wholeMatch(of: /(\S+) = (.+)/) else {
                throw file.error(entry.line, "a symptom that faults share is NAME = REPORT")
            }
            let english = String(parts.2)
            symptoms[String(parts.1)] = Symptom(
                report: Wording(english: english, chinese: entry.chinese ?? english),
                proof: proof.value)
        }
        return symptoms
    }
}
