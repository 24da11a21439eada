import API
import Client
import Phrases

extension Puzzle {
    /// Reads the text that ``source(of:reading:)`` returns.
    ///
    /// - Throws: The first mistake, with its place, such as `rules[1].when must be ...`.
    package init(parsing source: String) throws(PuzzleError) {
        var file = try Mapping(
            try Self.merged(source), at: "",
            keys: [
                "actors", "resources", "rules", "interventions", "orders", "definitions", "extends",
            ] + Fault.allCases.map(\.key) + Self.keysOfOpenPuzzle + Self.keysOfClosedPuzzle)
        file.definitions = try file.optionalText("definitions") ?? ""
        self.init(source: source, actors: try file.texts("actors"))
        guard !actors.isEmpty else { throw file.mistake("actors", "needs at least one name") }
        removedSafeguards = try Self.safeguards(in: file)
        // The name of a custom resource is resolved later, when the puzzle begins.
        resources = try file.texts("resources").map {
            ResourceCatalog.shared.resource(called: $0)?.name ?? $0
        }
        electsLeaders = try file.flag("leaderElection")
        cleanup = try file.optionalText("cleanup") ?? ""
        setup = try file.optionalText("setup") ?? ""
        opening = try choices("opening", in: file)
        directories = try Self.directories(in: file)
        rules = try Self.rules(in: file)
        interventions = try Self.interventions(in: file, isClosed: file.has("start"))
        for fault in Fault.allCases { faultLimits[fault] = try file.count(fault.key) }
        orderLimit = try file.count("orders", atLeast: 1) ?? Defaults.orderLimit
        try readClosedParts(of: file)
        solution = try choices("solution", in: file)
        isShortest = try file.flag("isShortest")
        if isShortest, solution.isEmpty { throw file.mistake("isShortest", "needs a solution") }
        for case .command(let command) in solution where intervention(for: command) == nil {
            throw file.mistake("solution", "has `\(command)`, which is not an intervention")
        }
    }

    private static let keysOfOpenPuzzle = [
        "without", "leaderElection", "cleanup", "setup", "opening", "directories", "solution",
        "isShortest",
    ]
    private static let keysOfClosedPuzzle = [
        "start", "text", "kinds", "variations", "combinations", "notVaried",
    ]

    private mutating func readClosedParts(of file: Mapping) throws(PuzzleError) {
        guard file.has("start") else {
            guard let key = Self.keysOfClosedPuzzle.first(where: file.has) else { return }
            throw file.mistake(key, "needs the key start")
        }
        if let key = Self.keysOfOpenPuzzle.first(where: file.has) {
            throw file.mistake(key, "does not belong in a puzzle with start")
        }
        guard actors.count == 1 else { throw file.mistake("start", "needs exactly one actor") }
        guard !resources.isEmpty else { throw file.mistake("start", "needs the key resources") }
        start = try file.expressions("start")
        guard isClosed else { throw file.mistake("start", "needs at least one expression") }
        startTexts = try file.phrases("text")
        kinds = try file.list("kinds")
        guard kinds.allSatisfy({ $0.object != nil }) else {
            throw file.mistake(
                "kinds", "must have the definitions themselves, and not names of files")
        }
        notVaried = try file.phrases("notVaried")
        combinations = min(try file.count("combinations") ?? combinations, orderLimit)
        variations = try file.mappings("variations", keys: ["text", "cases"]).map(Self.variation)
    }

    private static func variation(_ entry: Mapping) throws(PuzzleError) -> Variation {
        let cases = try entry.mappings("cases", keys: ["text", "start", "interventions"])
        guard !cases.isEmpty else { throw entry.mistake("cases", "needs at least one case") }
        return Variation(
            text: try entry.phrase("text"),
            cases: try cases.map { entry throws(PuzzleError) in
                Variation.Case(
                    text: entry.has("start") || entry.has("text") ? try entry.phrase("text") : nil,
                    start: try entry.expressions("start"),
                    interventions: try interventions(in: entry, isClosed: true))
            })
    }

    private static func safeguards(in file: Mapping) throws(PuzzleError) -> Set<Safeguard> {
        var safeguards: Set<Safeguard> = []
        for name in try file.texts("without") {
            guard let safeguard = Safeguard(rawValue: name) else {
                let known = Safeguard.allCases.map(\.rawValue).joined(separator: ", ")
                throw file.mistake("without", "has \(name); the safeguards are \(known)")
            }
            safeguards.insert(safeguard)
        }
        return safeguards
    }

    private func choices(_ key: String, in file: Mapping) throws(PuzzleError) -> [Choice] {
        let choices = try file.texts(key).map { Choice($0) }
        for case .move(let move) in choices where !actors.contains(move.actor) {
            throw file.mistake(key, "has `\(move)`, but \(move.actor) is not among the actors")
        }
        return choices
    }

    private static func directories(in file: Mapping) throws(PuzzleError) -> [Directory] {
        guard let places = try file.mapping("directories") else { return [] }
        return try places.keys.map { name throws(PuzzleError) in
            guard let place = try places.text(name).wholeMatch(of: /([^:]+):(\/.*)/) else {
                throw places.mistake(name, "must have the form NODE:/path")
            }
            return Directory(name: name, host: String(place.1), path: String(place.2))
        }
    }

    private static func interventions(in file: Mapping, isClosed: Bool) throws(PuzzleError)
        -> [Intervention]
    {
        let keys = (isClosed ? ["name", "writes"] : ["command"]) + ["text", "times"]
        return try file.mappings("interventions", keys: keys).map { entry throws(PuzzleError) in
            let command = try entry.command(isClosed ? "name" : "command")
            return Intervention(
                command: isClosed ? Intervention.prefix + command : command,
                text: try entry.phrase("text"), times: try entry.count("times", atLeast: 1) ?? 1,
                writes: isClosed ? try entry.expression("writes", knowing: []) : nil)
        }
    }

    private static func rules(in file: Mapping) throws(PuzzleError) -> [Rule] {
        let keys = ["text", "when", "facts", "holds", "finding", "quietAfter"]
        let rules = try file.mappings("rules", keys: keys).map { entry throws(PuzzleError) in
            Rule(
                text: try entry.phrase("text"),
                demand: try demand(of: entry, isClosed: file.has("start")))
        }
        guard !rules.isEmpty else { throw file.mistake("rules", "needs at least one rule") }
        guard rules.count(where: { $0.probe != nil }) <= 1 else {
            throw file.mistake("rules", "can have only one rule with quietAfter")
        }
        return rules
    }

    private static func demand(of rule: Mapping, isClosed: Bool) throws(PuzzleError) -> Rule.Demand
    {
        if rule.has("quietAfter") {
            if let other = ["when", "facts", "holds", "finding"].first(where: rule.has) {
                throw rule.mistake(other, "does not belong in a rule with quietAfter")
            }
            let text = Phrase(
                "All is at rest. Somebody makes a change that needs no reaction",
                "一切已静止。有人做了一个无需响应的修改")
            guard isClosed else {
                let command = try rule.command("quietAfter")
                return .quiet(
                    after: Intervention(
                        command: command, text: text + Phrase(": ", "：") + Phrase(command)))
            }
            return .quiet(
                after: Intervention(
                    command: Intervention.prefix + "at-rest", text: text,
                    writes: try rule.expression("quietAfter", knowing: [])))
        }
        switch try rule.optionalText("when") {
        case nil, "always": return .always(try condition(of: rule))
        case "in the end": return .inTheEnd(try condition(of: rule))
        default: throw rule.mistake("when", "must be `always` or `in the end`")
        }
    }

    private static func condition(of rule: Mapping) throws(PuzzleError) -> Rule.Condition {
        var facts: [Rule.Expression] = []
        if let entries = try rule.mapping("facts") {
            for name in entries.keys {
                facts.append(try entries.expression(name, knowing: facts.map(\.name)))
            }
        }
        let names = facts.map(\.name)
        let finding = try rule.phrase("finding")
        for hole in (finding.english + finding.chinese).matches(of: /\{(\w+)\}/)
        where !names.contains(String(hole.1)) {
            throw rule.mistake("finding", "has \(hole.0), which is not among the facts")
        }
        return Rule.Condition(
            facts: facts, holds: try rule.expression("holds", knowing: names), finding: finding)
    }
}
