import Phrases
import Races

/// What the prompt says about a puzzle.
enum PuzzleText {
    static let noPuzzle = Phrase(
        "No puzzle is running. Begin one with: race FILE", "现在没有谜题。要开始一道，请输入：race FILE")

    static let noOrder = Phrase(
        "there is no order to replay. Begin a puzzle with: race FILE",
        "没有可以重放的顺序。要开始一道谜题，请输入：race FILE")

    /// The rules, and the commands that the puzzle offers besides the moves.
    static func introduction(to game: PuzzleGame) -> [Phrase] {
        let actors = game.puzzle.actors.joined(separator: ", ")
        let commands = (game.board?.interventions ?? []).map { intervention in
            Phrase("  {0}: {1}", "  {0}：{1}", intervention.text, Phrase(intervention.command))
        }
        return game.puzzle.ruleTexts.map { Phrase("Rule: {0}.", "规则：{0}。", $0) }
            + [
                Phrase(
                    "Actors: \(actors). step --list shows their moves, and draw loop the board.",
                    "参与者：\(actors)。step --list 列出可走的步，draw loop 画出棋盘。")
            ] + (commands.isEmpty ? [] : [Phrase("You may also type:", "你还可以输入：")] + commands)
    }

    /// The verdict on the learner's order. It says "shortest" only if the puzzle's file claims that
    /// no shorter order exists, which `lint` verifies.
    static func broken(_ breach: Breach, in game: PuzzleGame, comparesWithPar: Bool) -> Phrase {
        let count = game.order.count
        let par = game.puzzle.solution.count
        let verdict = Phrase(
            "✓ You have broken the rule in \(count) \(count == 1 ? "move" : "moves"): {0}.",
            "✓ 你用 \(count) 步打破了规则：{0}。", breach.finding)
        guard par > 0 else { return verdict }
        if count > par {
            return verdict + Phrase(" It can be done in \(par).", "用 \(par) 步就能做到。")
        }
        guard count == par, comparesWithPar else { return verdict }
        guard game.puzzle.isShortest else {
            return verdict + Phrase(" No shorter order is known.", "目前没有已知的更短走法。")
        }
        return verdict + Phrase(" Nobody can do it in fewer.", "没有更短的走法了。")
    }

    static func brokenAtStart(_ breach: Breach) -> Phrase {
        Phrase(
            "the rule is broken before the first move: {0}. Delete your own objects from the namespace default, and begin again",
            "还没有走第一步，规则就已被打破：{0}。请删除你自己在命名空间 default 中创建的对象，再重新开始", breach.finding)
    }

    static func brokenDespiteSafeguard(_ breach: Breach) -> Phrase {
        Phrase(
            "✗ The rule has broken despite the safeguard: {0}.", "✗ 有保护措施，规则仍被打破：{0}。",
            breach.finding)
    }

    static func brokenByProgram(_ breach: Breach) -> Phrase {
        Phrase("✗ {0}: {1}.", "✗ {0}：{1}。", breach.rule, breach.finding)
    }

    static func notOffered(_ file: String?) -> Phrase {
        Phrase(
            "The puzzle does not offer that command here, so this order does not count. Type undo, or begin again: {0}",
            "谜题在这里不提供那条命令，所以这种顺序不算数。请输入 undo，或者重新开始：{0}", restart(file))
    }

    /// Why a replay leaves out `move`.
    static func skipped(_ move: Move) -> Phrase {
        let reason =
            switch move.action {
            case .hear(let resource), .expire(let resource):
                Phrase("has no event of \(resource) to hear", "没有 \(resource) 的事件可接收")
            case .proceed: Phrase("has nothing to do", "无事可做")
            case .loseAnswer, .loseRequest, .refuse, .crash:
                Phrase("cannot make that move", "走不了那一步")
            }
        return Phrase(
            "This time \(move.actor) {0}, so the next move is left out.",
            "这一次 \(move.actor) {0}，因此略过下一步。",
            reason)
    }

    static func deadEnd(_ file: String) -> Phrase {
        Phrase(
            "No move is left, and the rule has held. Go back with undo, or begin again: race \(file)",
            "已经无步可走，规则仍然成立。请用 undo 退回，或者重新开始：race \(file)")
    }

    static let playingOn = Phrase("The actors go on until they are at rest:", "各参与者继续行动，直到静止：")

    /// `finding` has the facts that the rule compares; nil for the rules of a hunt.
    static func held(_ finding: Phrase?) -> Phrase {
        guard let finding else { return Phrase("✓ The rules have held.", "✓ 规则都成立。") }
        return finding.isEmpty
            ? Phrase("✓ The rule has held.", "✓ 规则成立。")
            : Phrase("✓ The rule has held: {0}.", "✓ 规则成立：{0}。", finding)
    }

    static let howToReplayHunt = Phrase(
        "To go through these moves on your cluster: step --replay", "要在你的集群上重走这些步：step --replay")

    static let howToStayAlive = Phrase(
        "Your program was started again for each input. The hunt is much faster if it answers line after line, with \"staysAlive\": true.",
        "每个输入都重新启动了一次你的程序。如果它逐行回答，并带上 \"staysAlive\": true，搜索会快得多。")

    static let beforeReplayOfHunt = Phrase(
        "The moves that check has listed, now on your cluster, where generated names differ:",
        "下面在你的集群上重走 check 列出的步骤；自动生成的名称会有所不同：")

    static let inEnclosure = Phrase(
        "The objects are in the namespace hunt. All other components stand still until: race --end",
        "这些对象位于命名空间 hunt。其他组件都静止不动，直到你输入：race --end")

    /// Tells the learner how to inspect the run that has failed in `check`.
    static func lastRun(of actor: String) -> Phrase {
        Phrase(
            "In check, the program failed in this move. To see what it has read: controller \(actor) --input",
            "在 check 中，程序就是在这一步失败的。要查看它读到的内容，请输入：controller \(actor) --input")
    }

    static let afterReplayOfHunt = Phrase(
        "draw loop shows the board. step --replay COUNT plays only the first COUNT moves. race --end lets the cluster run again.",
        "draw loop 画出棋盘。step --replay COUNT 只走前 COUNT 步。race --end 让集群恢复运行。")

    /// Names the choice in `guide` that follows `order`. If `order` departs from `guide`, names the first difference.
    static func hint(from guide: [Puzzle.Choice], after order: [Puzzle.Choice], file: String?)
        -> Phrase
    {
        guard let first = guide.first else {
            return Phrase("This puzzle has no known solution.", "这道谜题没有已知的解法。")
        }
        let shared = zip(guide, order).prefix { $0 == $1 }.count
        if shared == guide.count {
            return Phrase("You have made all moves of the known order.", "已知顺序的每一步你都走完了。")
        }
        if shared == order.count {
            return Phrase(
                "To make move \(shared + 1) of \(guide.count), type: \(guide[shared])",
                "要走第 \(shared + 1) 步（共 \(guide.count) 步），请输入：\(guide[shared])")
        }
        return Phrase(
            "The known order differs from yours at move \(shared + 1), which is `\(guide[shared])`. To follow it, type `{0}`, and then `\(first)`.",
            "已知顺序从第 \(shared + 1) 步起与你的不同，那一步是 `\(guide[shared])`。要照着走，请先输入 `{0}`，再输入 `\(first)`。",
            restart(file))
    }

    private static func restart(_ file: String?) -> Phrase {
        Phrase(file.map { "race \($0)" } ?? "step --replay 0")
    }
}
