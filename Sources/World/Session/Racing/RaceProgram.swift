import Client
import Cluster
import Phrases
import Races
import Userland

/// `race NAME...`: makes components the actors of a race; `race --end` ends the race.
///
/// `race FILE` begins a puzzle, and `race FILE --hunt` searches it with the learner's program as the actor.
struct RaceProgram: Applet {
    static let usage =
        "NAME... [--without SAFEGUARD] [--elect] [-n NAMESPACE] | FILE [--safe | --hunt] | --hint | --list | --end, as in: race replicaset"

    let cluster: Cluster
    let control: SessionControl
    let hunter: Hunter

    private var race: Race { control.race }

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call.arguments, table: "without= elect n,namespace= list end safe hint hunt")
        if call.arguments == ["--list"] { return try await list(call) }
        if call.arguments == ["--end"] { return try await end(call) }
        let puzzleWords = PuzzleWords(control: control, call: call)
        if call.arguments == ["--hint"] {
            try await puzzleWords.hint()
            return 0
        }
        if options.has("hunt"), call.arguments.count == 2, let file = options.operands.first {
            let verdict = hunter.hunt(try puzzleWords.read(file).puzzle.source)
            for line in verdict.lines { try await say(line, call) }
            return verdict.isPassed ? 0 : 1
        }
        let words = call.arguments.filter { $0 != "--safe" }
        if words.count == 1, PuzzleWords.isFile(words[0]) {
            try await puzzleWords.begin(file: words[0], isSafe: options.has("safe"))
            return 0
        }
        let hasOtherOption = ["list", "end", "safe", "hint", "hunt"].contains { options.has($0) }
        guard !options.operands.isEmpty, !hasOtherOption else {
            throw AppletFailure("", status: 2, showsUsage: true)
        }
        let setup = Race.Setup(
            actors: options.operands, removedSafeguards: try safeguards(options.all("without")),
            electsLeaders: options.has("elect"), namespace: options["n"] ?? "default")
        do throws(RaceError) { try await race.begin(setup) } catch {
            throw AppletFailure(error.text.text(in: control.language))
        }
        control.puzzles.leave()
        let names = race.setup?.actors ?? []
        try await say(
            Phrase(
                "In the namespace \(setup.namespace), these now act only on your moves: \(names.joined(separator: ", ")).",
                "在命名空间 \(setup.namespace) 中，这些组件现在只在你走棋时行动：\(names.joined(separator: "、"))。"),
            call)
        try await say(
            Phrase(
                "The other components run freely, and time passes only with: clock advance 20s",
                "其他组件照常运行；时间只在你这样输入时流逝：clock advance 20s"), call)
        try await say(
            Phrase(
                "Moves: step --list    Board: draw loop    End: race --end",
                "可走的步：step --list    棋盘：draw loop    结束：race --end"), call)
        return 0
    }

    private func safeguards(_ values: [String]) throws(AppletFailure) -> Set<Safeguard> {
        var safeguards: Set<Safeguard> = []
        for word in values.flatMap({ $0.split(separator: ",") }) {
            guard let safeguard = Safeguard(rawValue: String(word)) else {
                let names = Safeguard.allCases.map(\.rawValue).joined(separator: ", ")
                let problem = Phrase(
                    "no safeguard is called \(word). Choose from: \(names)",
                    "没有名为 \(word) 的保护措施。可选的有：\(names)")
                throw AppletFailure(problem.text(in: control.language))
            }
            safeguards.insert(safeguard)
        }
        return safeguards
    }

    /// Prints the components that can be actors, each with the safeguards that can be removed.
    private func list(_ call: Call) async throws -> Int32 {
        let rows = cluster.actors.components.map { name in
            let safeguards = Safeguard.allCases.filter { $0.actors.contains(name) }
            return ([name] + safeguards.map { "--without " + $0.rawValue }).joined(separator: "\t")
        }
        let width = cluster.actors.components.map(\.count).max() ?? 0
        try await call.printTable(rows, minimumWidth: width + 2, padding: 2)
        return 0
    }

    private func end(_ call: Call) async throws -> Int32 {
        guard race.isRunning else {
            throw AppletFailure(RaceError.noRace.text.text(in: control.language))
        }
        control.puzzles.leave()
        await race.end()
        try await say(
            Phrase(
                "The race has ended. The components work as before.",
                "竞态已结束。各组件恢复原样。"), call)
        return 0
    }

    private func say(_ line: Phrase, _ call: Call) async throws {
        try await call.print(line.text(in: control.language))
    }
}
