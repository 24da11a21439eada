import Encoding
import Labs
import Phrases
import Simulation

/// The sentences that describe mistakes, and the names of the goals that rule them out.
extension Texts {
    /// The maximum number of characters that a question quotes from a value.
    private static let longestValue = 50

    var inInitContainer: String { either(" (init container)", "（初始化容器）") }
    /// Returns a phrase such as "the label tier". `map` is `labels` or `annotations`.
    func entry(of map: String, key: String?) -> String {
        let noun = map == "labels" ? Phrase("label", "标签") : Phrase("annotation", "注解")
        return key.map { either("the \(noun.english) \($0)", "\(noun.chinese) \($0)") }
            ?? either("the task's \(noun.english)", "任务所需的\(noun.chinese)")
    }
    func theVolume(_ origin: History.Subject?, ofType type: String) -> String {
        origin.map(reference) ?? either("a volume of type \(type)", "\(type) 类型的卷")
    }
    /// How a goal's name refers to `subject`, without its namespace.
    func reference(to subject: History.Subject) -> String { "\(subject.kind) \(subject.name)" }

    // MARK: - Mistakes

    func lacks(_ subject: History.Subject, _ thing: String) -> String {
        about(subject, "lacks \(thing)", "没有 \(thing)")
    }
    func stillHas(_ subject: History.Subject, _ thing: String) -> String {
        about(subject, "still has \(thing)", "仍然有 \(thing)")
    }
    func hasAnother(_ subject: History.Subject, _ thing: String, than value: String) -> String {
        let line = value.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let short = line.prefix(Self.longestValue) + (line.count > Self.longestValue ? "..." : "")
        return about(
            subject, "has a value other than \(short) for \(thing)", "的 \(thing) 不是 \(short)")
    }
    func doesNotGet(_ subject: History.Subject, _ names: [String], from origin: History.Subject?)
        -> String
    {
        let list = names.joined(separator: ", ")
        let source = origin.map(reference) ?? "valueFrom"
        return about(
            subject, "does not get \(list) from \(source), but in another way",
            "的 \(list) 不是来自 \(source)")
    }

    // MARK: - What an object must do

    func has(_ thing: String) -> String { either("has \(thing)", "具有 \(thing)") }
    func has(_ thing: String, _ value: String) -> String {
        either("has \(thing) = \(value)", "的 \(thing) 为 \(value)")
    }
    func hasCommand(with words: [String]) -> String {
        let list = words.distinct.joined(separator: ", ")
        return either("has a command with the words \(list)", "的命令中有 \(list)")
    }
    func uses(_ target: History.Subject) -> String {
        either("uses \(reference(to: target))", "使用 \(reference(to: target))")
    }
    func gets(_ variable: String, from origin: History.Subject?) -> String {
        let source = origin.map(reference) ?? either("the right source", "正确的来源")
        return either(
            "gets the variable \(variable) from \(source)", "从 \(source) 获得变量 \(variable)")
    }
    func mounts(_ volume: String) -> String { either("mounts \(volume)", "挂载 \(volume)") }
    /// - Parameter path: The mount path. Pass "" to hide it from the learner, or nil to say "mounts ... read-only".
    func mounts(_ volume: String, at path: String?) -> String {
        guard let path else {
            return either("mounts \(volume) read-only", "以只读方式挂载 \(volume)")
        }
        return path.isEmpty
            ? either("mounts \(volume) at the right path", "把 \(volume) 挂载到正确的路径")
            : either("mounts \(volume) at \(path)", "把 \(volume) 挂载到 \(path)")
    }
    func runsOnly(onNodesWith labels: String?) -> String {
        labels.map { either("can run only on nodes with \($0)", "只能运行在带有 \($0) 的节点上") }
            ?? either("can run only on the right nodes", "只能运行在正确的节点上")
    }
}
