/// One cause of trouble: a file `labs/drills/faults/TOPIC/NAME.txt`.
package struct Fault: Sendable {
    let file: DrillFile
    package let name: String
    package let topic: String
    package let title: Wording
    /// The labs that it practises; the first one teaches it.
    package let labs: [Int]
    /// The parts of the application that it keeps from running, or from being looked at.
    private let stops: [String]
    /// The part that must run before this fault can show; nil if nothing hides it.
    private let showsIn: String?
    /// The names of the files in `labs/drills/parts` that it needs.
    let needs: [String]
    let part: Part
    let plant: [String]
    /// Ordinary commands that lead to the cause; the last one shows the clue.
    package let looks: [String]
    /// Output shows the clue if one of its lines has one of these.
    package let clues: [String]
    /// From where to look to what it means.
    let hints: [Wording]
    /// From the cause to the symptom, with ` -> ` between the links.
    let chain: Wording
    package let repair: [String]

    package var lazyRepairs: [String] { part.lazyRepairs }

    /// **Throws** a sentence with the file and the line.
    package init(_ file: DrillFile) throws(DrillError) {
        try file.allow(
            Part.keys + [
                "title", "lab", "stops", "shows-in", "needs", "plant", "symptom", "proof", "look",
                "clue", "hint",
                "chain", "repair",
            ])
        (self.file, (topic, name)) = (file, file.place)
        guard [topic, name].allSatisfy({ $0.wholeMatch(of: /[a-z][a-z0-9-]*/) != nil }) else {
            throw file.error(1, "a fault is TOPIC/NAME.txt, in small letters, digits and dashes")
        }
        let numbers = try file.optional("lab")
        labs = numbers?.words.compactMap { Int($0) } ?? []
        if let numbers, numbers.words.count != labs.count {
            throw file.error(numbers.line, "lab is a list of numbers")
        }
        (stops, showsIn) = (
            file.all("stops").flatMap(\.words), try file.optional("shows-in")?.value
        )
        (title, chain) = (try file.one("title").wording, try file.one("chain").wording)
        (needs, part) = (file.all("needs").flatMap(\.words), try Part(file))
        (plant, repair) = (
            try file.some("plant").map(\.value), try file.some("repair").map(\.value)
        )
        (looks, clues) = (try file.some("look").map(\.value), try file.some("clue").map(\.value))
        hints = try file.some("hint").map(\.wording)
        _ = try file.one("symptom")
    }

    /// Whether it has a `stops:` or a `shows-in:` line.
    package var isMeantForPairs: Bool { !stops.isEmpty || showsIn != nil }

    /// Whether `other` shows only once this fault is repaired.
    func hides(_ other: Fault) -> Bool {
        other.name != name && other.showsIn.map(stops.contains) == true
    }

    /// Its own symptom, or the one of `shared` that it names.
    func symptom(among shared: [String: Symptom]) throws(DrillError) -> Symptom {
        let entry = try file.one("symptom")
        if let symptom = shared[entry.value] { return symptom }
        guard let proof = try file.optional("proof") else {
            let names = shared.keys.sorted().joined(separator: ", ")
            throw file.error(
                entry.line, "a symptom needs a proof: line, unless it is one of: \(names)")
        }
        return Symptom(report: entry.wording, proof: proof.value)
    }
}
