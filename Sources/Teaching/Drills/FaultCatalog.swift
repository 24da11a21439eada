import Encoding
package import Phrases

/// What a learner asks of the next drill. Whatever is nil is chosen.
package struct DrillWish: Sendable {
    package var topic: String?
    package var fault: String?
    /// The number of a lab, one of whose faults is wanted.
    package var lab: Int?
    package var seed: UInt64?
    package var level: Int

    package init(
        topic: String? = nil, fault: String? = nil, lab: Int? = nil, seed: UInt64? = nil,
        level: Int = 1
    ) {
        (self.topic, self.fault, self.lab, self.seed, self.level) = (topic, fault, lab, seed, level)
    }
}

/// All faults, with the application that they break.
package struct FaultCatalog: Sendable {
    let application: DrillFile
    /// By name.
    let parts: [String: DrillFile]
    /// **Order**: by topic, then by name.
    package private(set) var faults: [Fault] = []
    /// What is wrong with the files that were left out: one faulty file does not stop the others.
    package private(set) var problems: [DrillError]

    /// `problems` are those of files that could not be read.
    package init(
        application: DrillFile, parts: [DrillFile], faults files: [DrillFile],
        problems: [DrillError]
    ) {
        (self.application, self.problems) = (application, problems)
        self.parts = Dictionary(parts.map { ($0.place.name, $0) }) { first, _ in first }
        for file in files {
            do throws(DrillError) {
                let fault = try Fault(file)
                if let other = faults.first(where: { $0.name == fault.name }) {
                    throw file.error(1, "\(other.file.path) has the same name; rename this file")
                }
                faults.append(fault)
            } catch { self.problems.append(error) }
        }
        faults.sort { ($0.topic, $0.name) < ($1.topic, $1.name) }
    }

    /// **Order**: sorted.
    package var topics: [String] { Set(faults.map(\.topic)).sorted() }

    /// The faults that `name` stands for; nil if one of them is not here.
    package func faults(of name: DrillName) -> [Fault]? {
        let found = name.codes.compactMap { code in
            faults.first { DrillName.code(of: $0.name, seed: name.seed) == code }
        }
        return found.count == name.codes.count ? found : nil
    }

    /// The drill for `wish`. Without a seed, `practice` gives one and has a say in the fault.
    ///
    /// **Throws** a sentence if no fault fits.
    package func choose(_ wish: DrillWish, after practice: Practice) throws(DrillError) -> DrillName
    {
        var fitting = try faults(fitting: wish)
        let seed = wish.seed ?? practice.nextSeed
        let weights = wish.seed == nil ? practice.weights(in: self) : [:]
        if wish.seed == nil, wish.topic == nil, wish.fault == nil, wish.lab == nil {
            fitting = practice.learnt(among: fitting)
        }
        var dice = Dice(seed: seed, for: "fault")
        guard let fault = dice.choose(fitting, weight: { weights[$0.name] ?? 1 }),
            let faults = company(of: fault, at: wish.level, &dice)
        else { throw DrillError(Phrase("there are no faults", "没有可用的故障")) }
        return DrillName(faults: faults, seed: seed, level: wish.level)
    }

    /// The names of the faults of a drill with `fault`, the front one first; nil if no partner is left.
    func company(of fault: Fault, at level: Int, without used: Set<String> = [], _ dice: inout Dice)
        -> [String]?
    {
        guard level == 3 else { return [fault.name] }
        return dice.choose(partners(of: fault).filter { !used.contains($0.name) }).map { other in
            fault.hides(other) ? [fault.name, other.name] : [other.name, fault.name]
        }
    }

    /// The faults that hide `fault`, or that it hides.
    package func partners(of fault: Fault) -> [Fault] {
        faults.filter { $0.hides(fault) || fault.hides($0) }
    }

    func faults(fitting wish: DrillWish) throws(DrillError) -> [Fault] {
        guard DrillName.levels.contains(wish.level) else {
            throw DrillError(Phrase("--level is 1, 2 or 3", "--level 只能是 1、2 或 3"))
        }
        if let topic = wish.topic, !topics.contains(topic) {
            let all = topics.joined(separator: ", ")
            throw DrillError(
                Phrase("there is no topic \(topic); there are: \(all)", "没有主题 \(topic)；可选：\(all)"))
        }
        let fitting = faults.filter { fault in
            wish.topic ?? fault.topic == fault.topic && wish.fault ?? fault.name == fault.name
                && wish.lab.map(fault.labs.contains) ?? true
        }
        guard !fitting.isEmpty else {
            throw DrillError(
                Phrase(
                    "no fault fits that; drill --list names them all",
                    "没有符合条件的故障；drill --list 列出全部故障"))
        }
        if wish.level < 3 { return fitting }
        let paired = fitting.filter { !partners(of: $0).isEmpty }
        guard !paired.isEmpty else {
            throw DrillError(
                Phrase(
                    "such a fault neither hides another nor can be hidden; take --level 2",
                    "这类故障既不会掩盖别的故障，也不会被掩盖；请用 --level 2"))
        }
        return paired
    }

    /// What `drill --list` shows of `topic`, or of all topics.
    package func list(of topic: String?, in language: Language, width: Int) throws(DrillError)
        -> String
    {
        let shown = try faults(fitting: DrillWish(topic: topic))
        let column = (shown.map(\.name.count).max() ?? 0) + 4
        let lines = topics.flatMap { topic -> [String] in
            let rows = shown.filter { $0.topic == topic }.map { fault in
                let lab = fault.labs.first.map { Phrase(" (lab \($0))", "（实验 \($0)）") } ?? ""
                return TextWidth.row(
                    "  \(fault.name)".padding(to: column),
                    (Phrase(fault.title.text(in: language)) + lab).text(in: language), width: width)
            }
            return rows.isEmpty ? [] : [topic] + rows
        }
        return (lines + problems.map { $0.reason.text(in: language) }).map { $0 + "\n" }.joined()
    }
}
