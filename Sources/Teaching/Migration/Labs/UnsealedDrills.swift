import Drills
import Labs

/// The drills as they were in release 3. Hand-ins of that release do not list their finished steps,
/// so grading must replay them with the original application and fault.
///
/// `release-3-drills.txt` has the sections `== application shop`, `== part NAME` and
/// `== fault TOPIC/NAME`. Their lines have the format of the current drill files, without the
/// entries that only a learner or `lint` needs. The names of the symptoms are kept, because a
/// teacher's fault may refer to them.
enum UnsealedDrills {
    private static let sections = DataSection.all(in: Embedded.release3Drills)

    /// The placeholder for a text that `release-3-drills.txt` omits.
    private static let noText = "-"
    /// For each kind of section, the entries that the parser requires. A replay does not use them.
    private static let requiredKeys = [
        "application": ["restart"],
        "fault": ["title", "symptom", "proof", "look", "clue", "hint", "hint", "chain", "repair"],
    ]

    /// Returns the lab of the drill `name`. If release 3 did not have the fault, for example
    /// because a teacher wrote it, the fault is taken from `library`.
    ///
    /// - Throws: If a fault is unknown, or does not fit the application of release 3.
    static func lab(of name: DrillName, in library: LabLibrary) throws(LabError) -> Lab {
        var files = try library.explaining { () throws(DrillError) in
            var files = FaultCatalog.Files(shop: try Self.files(of: "application")[0])
            files.parts = try Self.files(of: "part")
            files.faults = try Self.files(of: "fault")
            return files
        }
        // If two faults have the same name, the catalog keeps the first, so the faults of release 3
        // take precedence.
        files.faults += try library.faultCatalog().faults.map(\.file)
        var lab = try library.lab(of: name, in: FaultCatalog(files, problems: []))
        lab.blocks = lab.steps.map { step in
            var step = step
            for index in step.goals.indices where step.goals[index].advice == noText {
                step.goals[index].advice = nil
            }
            return .step(step)
        }
        return lab
    }

    private static func files(of kind: String) throws(DrillError) -> [DrillFile] {
        try sections.filter { $0.kind == kind }.map { section throws(DrillError) in
            let required = (requiredKeys[kind] ?? []).map { "\($0): \(noText)" }
            return try DrillFile(
                lines: completed(section.lines.map(\.text)) + required, path: section.name + ".txt")
        }
    }

    /// After each goal or symptom, adds the entries that the parser requires there.
    private static func completed(_ lines: [String]) -> [String] {
        lines.flatMap { line -> [String] in
            if line.hasPrefix("symptom:") { return ["\(line) = \(noText)", "proof: \(noText)"] }
            let isGoal = line.hasPrefix("goal:") || line.hasPrefix("keep:")
            return isGoal ? [line, "missing: \(noText)"] : [line]
        }
    }
}
