import Encoding
import Labs
import Session

/// Lists the mistakes in the files that a step saves on the master. A file is checked only if the
/// task names it, so files such as manifests are left out.
extension GoalDrafter {
    func taskNames(file path: String) -> Bool {
        path.parts(between: "/").last.map(task.hasPart) == true
    }

    /// If the teacher has saved the output of kubectl, the learner's file is compared with that
    /// command's output on the learner's cluster. Any other file only needs to be non-empty.
    var fileMistakes: [Mistake] {
        commands.flatMap(\.files).filter(taskNames(file:)).distinct.flatMap { path -> [Mistake] in
            func goal(_ test: String, _ english: String, _ chinese: String) -> DraftGoal {
                DraftGoal(
                    rule: .state(
                        StateCondition(succeeding: "f=\(path.shellQuoted); [ -s $f ]" + test)),
                    name: texts.either("\(path) \(english)", "\(path) \(chinese)"))
            }
            var goals = [goal("", "is not empty", "不为空")]
            if let command = commands.last(where: { $0.files.contains(path) }),
                command.writes.isEmpty,
                let source = command.solution[0].wholeMatch(of: /(kubectl [^>;&`]*)>[^>]*/)?.1
            {
                // Extract the object names: take each line's first word, without a prefix such as `pod/`.
                let words = "$(\(source)| awk '$1 != \"NAME\" {print $1}' | sed 's|.*/||')"
                goals = [
                    goal(
                        " && [ -z \"$(for w in \(words); do grep -qF -- $w $f || echo $w; done)\" ]",
                        "has what the task asks for", "含有任务要求的内容"),
                    goal(
                        " && [ $(wc -w < $f) -le $(\(source)| wc -w) ]", "has nothing else",
                        "没有其他内容"),
                ]
                goals[0].fallbacks = [goal("", "is not empty", "不为空")]
            }
            return goals.map { skipping($0, isStated: $0 == goals[0]) }
        }
    }
}
