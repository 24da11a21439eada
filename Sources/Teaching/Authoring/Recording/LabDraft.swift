import Labs
import Simulation
import Session
import Transcript

/// A draft lab made from a session: its commands in steps, with what each step waits for.
struct LabDraft: Equatable {
    struct Step: Equatable {
        var name: String
        /// From the learner's comments: lines that begin with `#`.
        var prose: [String] = []
        var commands: [Transcript.Command] = []
        var waits: [StateCondition] = []
        var words: [Transcript.Word] = []
        /// What the learner must see; `chooseGoals` takes it from the outputs.
        var facts: [Goal] = []

        /// The states that its commands have brought about.
        var checks: [StateCondition] = []

        var hasGoal: Bool { !waits.isEmpty || !facts.isEmpty || !checks.isEmpty }
    }

    /// A value, an effect or a text, as the lines of a step have it.
    struct Goal: Equatable {
        /// What follows `goal:`.
        var text: String
        var name: String
        /// What follows `from:`.
        var source: String?
        var isGuess = false
    }

    /// What a command has done when the draft was typed again.
    struct Deed {
        var record: CommandRecord
        /// The states that it has brought about at every seed, and that outlast its step.
        var states: [StateCondition]
        /// The fields that it has shown at every seed.
        var values: [ShownValue] = []
    }
    var steps: [Step] = []
    /// Comments that no step follows.
    var closing: [String] = []

    /// Begins a step; `remark` becomes its prose, and its name as far as that can be one.
    mutating func begin(_ remark: String? = nil) {
        if let last = steps.last, last.commands.isEmpty {
            if let remark { steps[steps.count - 1].prose.append(remark) }
            if let remark, last.prose.isEmpty { steps[steps.count - 1].name = name(remark) }
            return
        }
        steps.append(Step(name: name(remark ?? ""), prose: remark.map { [$0] } ?? []))
    }

    mutating func add(_ command: Transcript.Command) {
        if steps.isEmpty { begin() }
        steps[steps.count - 1].commands.append(command)
    }

    /// The last step that has commands waits for what they have begun; then comes the next step.
    mutating func wait(for conditions: [StateCondition]) {
        guard let last = steps.lastIndex(where: { !$0.commands.isEmpty }) else { return }
        for condition in conditions where !steps[last].waits.contains(condition) {
            steps[last].waits.append(condition)
        }
    }

    /// Words that a step's name leaves out.
    private static let fillers = Set(
        "a an the it its of to in on at out and which what is called".split(separator: " "))

    private func name(_ remark: String) -> String {
        var slug = ""
        for character in remark.lowercased() {
            if character.isASCII, character.isLetter || character.isNumber {
                slug.append(character)
            } else if !slug.isEmpty, slug.last != "-" {
                slug.append("-")
            }
        }
        let words = slug.split(separator: "-").filter { !Self.fillers.contains($0) }.prefix(3)
            .joined(separator: "-")
        let isFree = !words.isEmpty && !steps.contains { $0.name == words }
        return isFree ? words : "part-\(steps.count + 1)"
    }

    /// Puts each command whose output has words of its own into a step of its own.
    mutating func split(at words: [[Transcript.Word]]) {
        var position = 0
        var parts: [Step] = []
        for step in steps {
            var rest = step
            rest.commands = []
            for command in step.commands {
                let wanted = words[position]
                position += 1
                if !rest.commands.isEmpty, rest.words != wanted {
                    var done = rest
                    done.waits = []
                    parts.append(done)
                    rest.commands = []
                    rest.prose = []
                    rest.name = step.name + "-\(position)"
                }
                rest.words = wanted
                rest.commands.append(command)
            }
            if !rest.commands.isEmpty { parts.append(rest) }
        }
        steps = parts
    }

    var transcript: Transcript {
        Transcript(
            sections: steps.map {
                Transcript.Section(name: $0.name, words: $0.words, commands: $0.commands)
            })
    }

    /// The first comment, if it is short enough to name the lab in a list.
    var title: String? {
        guard var title = steps.first?.prose.first, title.count <= Self.longestTitle else {
            return nil
        }
        if title.hasSuffix(".") || title.hasSuffix("。") { title.removeLast() }
        return title.isEmpty ? nil : title
    }

    /// **Unit**: characters.
    private static let longestTitle = 60

    /// The text of `lab.md`; of format 1 if nothing in the session can be a goal.
    ///
    /// **Order**: after `chooseGoals`.
    func markdown(title: String, seed: UInt64, etcdMembers: Int, texts: Texts) -> String {
        let hasGoals = steps.allSatisfy(\.hasGoal)
        var lines = ["title: \(title)"] + (hasGoals ? ["format: 4"] : [])
        lines += ["seed: \(seed)", "points: \(max(1, steps.count) * 5)"]
        if etcdMembers != 1 { lines.append("etcd-members: \(etcdMembers)") }
        for step in steps {
            let (prose, task) = step.wording(texts)
            let told = hasGoals ? prose : step.prose
            lines += [""] + (told.isEmpty ? [] : told + [""]) + ["```step \(step.name)"]
            if hasGoals { lines.append("do: \(task)") }
            for wait in step.waits {
                lines +=
                    ["wait until \(wait) within 120s"]
                    + (hasGoals ? ["name: " + texts.name(of: wait)] : [])
            }
            for state in step.checks {
                lines += ["goal: \(state)", "name: " + texts.name(of: state)]
            }
            for fact in step.facts {
                lines += ["goal: \(fact.text)"] + (fact.source.map { ["from: \($0)"] } ?? [])
                lines += ["name: \(fact.name)"] + (fact.isGuess ? ["guessed: yes"] : [])
            }
            lines += step.hints(texts).map { "hint: \($0)" } + ["```"]
        }
        if !closing.isEmpty { lines += [""] + closing }
        return lines.joined(separator: "\n") + "\n"
    }

    /// What a command has begun, as its output tells: `pod/web created` will be Running.
    static func outcomes(of output: [String]) -> [StateCondition] {
        output.compactMap { line in
            let words = line.split(separator: " ").map(String.init)
            if words.count >= 3, words[1].hasPrefix("\""), words[2] == "deleted" {
                let kind = String(words[0].prefix { $0 != "." })
                return StateCondition(parsing: "\(kind)/\(words[1].filter { $0 != "\"" }) is gone")
            }
            guard words.count == 2, ["created", "configured", "scaled"].contains(words[1]),
                let slash = words[0].firstIndex(of: "/")
            else { return nil }
            let kind = words[0][..<slash].prefix { $0 != "." }
            let states = [
                "pod": "Running", "deployment": "Available", "job": "Complete",
            ]
            return states[String(kind)].flatMap {
                StateCondition(parsing: "\(kind)\(words[0][slash...]) is \($0)")
            }
        }
    }
}
