import Encoding
import Phrases
import Session
import Transcript

/// The sentences with which a report explains a lost step: what was expected, and what was found.
///
/// Unlike the replies to `check`, these sentences state the wanted values.
extension Texts {
    /// Returns the feedback on the goal `name`, which is not reached because of `gap`.
    func feedback(on name: String, _ gap: Checklist.Gap, isGuard: Bool) -> String {
        let name = name.droppingSuffix(".")
        let headline =
            isGuard
            ? Phrase("\"\(name)\" should stay true, but does not.", "“\(name)”应当保持成立，但已被破坏。")
            : Phrase("The goal \"\(name)\" is not reached.", "目标“\(name)”没有达成。")
        let sentences =
            gap.isSelfExplanatory
            ? [gap.lapse, gap.comparison]
            : [headline[language], gap.lapse, gap.comparison ?? gap.instead]
        return sentences.compactMap(\.self).joined(separator: Phrase(" ", "")[language])
    }

    /// Returns a sentence that compares the expected state with the actual state. `gap` has the result of the check.
    func comparison(of state: StateCondition, _ gap: Checklist.Gap, in view: any ClusterView)
        -> String?
    {
        let subject = subject(of: state)
        func should(_ wanted: Phrase, but found: String) -> String {
            Phrase(
                "\(subject) \(wanted.english), but \(found)",
                "\(subject) \(wanted.chinese)，但\(found)")[
                    language] + Phrase(".", "。")[language]
        }
        func should(_ wanted: Phrase, because cause: String) -> String {
            Phrase(
                "\(subject) \(wanted.english), but does not. ", "\(subject) \(wanted.chinese)，但没有。")[
                    language] + capitalized(cause)
        }
        if isMissing(state, found: gap.found) {
            return should(Phrase("should exist", "应当存在"), but: Phrase("does not", "不存在")[language])
        }
        switch state.test {
        case .gives: return gap.found
        case .sets(let setting): return should(setting.demand, but: gap.found)
        case .selects(_, let name):
            return should(
                Phrase("should select the pods of `\(name)`", "应当选中 `\(name)` 的 Pod"),
                but: gap.found)
        case .works:
            let wanted =
                NamedObject(kind: state.kind, name: "any", namespace: "")?.kind == "Service"
                ? Phrase("should answer", "应当有应答") : Phrase("should run", "应当正常运行")
            return should(wanted, because: gap.found)
        case .rollsOut(let most):
            return should(
                Phrase(
                    "should roll out with \(most == 0 ? "no pod" : "at most " + counted(most, "pod")) unavailable",
                    "更新时应当最多有 \(most) 个 Pod 不可用"), because: gap.found)
        case .isInState(let word):
            return should(
                Phrase("should reach the state `\(word)`", "应当达到 `\(word)` 状态"), because: gap.found)
        case .isGone:
            return should(
                Phrase("should be gone", "应当已删除"), but: Phrase("still exists", "仍然存在")[language])
        case .has(let path, let value):
            let key = Self.key(of: String(path.dropLast()))
            return wanted(
                "`\(key): \(filled(value, in: view))`", of: subject, gap.instead ?? gap.found)
        case .runs(let image): return wanted("`\(image)`", of: subject, gap.instead ?? gap.found)
        case .kept(let path, let bound, _):
            let key = Self.key(of: String(path.dropLast()))
            return wanted("`\(key) \(bound)`", of: subject, gap.instead ?? gap.found)
        case .mayOnly, .connections, .puzzle, .shows, .exists:
            return Phrase("Kubarium has found that ", "Kubarium 发现：")[language] + closed(gap.found)
        case .prints(let pattern):
            if ["yes", "*yes*"].contains(pattern) { return nil }
            if pattern == StateCondition.nothing {
                return Phrase("Kubarium has found: ", "Kubarium 发现：")[language] + closed(gap.found)
            }
            return Phrase(
                "Its check should give \"\(gap.expected)\", but gives \"\(gap.found)\".",
                "检查结果应为“\(gap.expected)”，实际为“\(gap.found)”。")[language]
        }
    }

    private func wanted(_ value: String, of subject: String, _ finding: String) -> String {
        Phrase("\(subject) should have \(value). ", "\(subject) 应有 \(value)。")[language]
            + capitalized(finding)
    }

    private func filled(_ text: String, in view: any ClusterView) -> String {
        FieldReference.references(in: [text]).reduce(text) { text, reference in
            view.cachedValues(of: reference)?.first.map {
                text.replacing("${\(reference.source)}", with: $0)
            } ?? text
        }
    }

    /// Whether `found` says that the object of `state` does not exist.
    func isMissing(_ state: StateCondition, found: String) -> Bool {
        found == StateCondition.absence(of: "\(state.kind)/\(state.name)").text(in: language)
    }

    /// Returns the object of `state` as the subject of a sentence, such as "The pod `web` in `shop`".
    func subject(of state: StateCondition) -> String {
        let noun = NamedObject(kind: state.kind, name: "any", namespace: "")?.noun ?? state.kind
        let place = state.namespace == "default" ? "" : "`\(state.namespace)`"
        let object =
            state.name == "*"
            ? Phrase("One \(noun)", "某个 \(noun)")
            : Phrase("The \(noun) `\(state.name)`", "\(noun) `\(state.name)`")
        return place.isEmpty
            ? object[language]
            : Phrase("\(object.english) in \(place)", "\(place) 中的 \(object.chinese)")[language]
    }

    /// Returns `text` as a sentence. A first word that names an object, such as `pod/web`, stays as it is.
    func capitalized(_ text: String) -> String {
        let isName = text.prefix { $0 != " " }.contains("/")
        return closed(isName ? text : text.prefix(1).uppercased() + text.dropFirst())
    }

    var noSuchCommand: String {
        Phrase("A command should have done that, but none has.", "应当有命令完成这一项，但没有。")[language]
    }

    var noSuchOutput: String {
        Phrase("An output should have shown that, but none has.", "应当有输出显示这一项，但没有。")[language]
    }

    /// The feedback on a step that has not opened, because the earlier step `number` is unfinished.
    package func wasNotOpened(before number: Int) -> String {
        Phrase(
            "This work is judged only after step \(number), which is not finished.",
            "第 \(number) 步尚未完成，因此这部分还没有评判。")[language]
    }

    /// The feedback on a finished step whose result has been undone. `reason` is the feedback on its goal.
    package func wasUndone(_ reason: String) -> String {
        Phrase("This step was done, but its result has been undone. ", "这一步曾经完成，但它的结果已被破坏。")[
            language] + reason
    }

    package func noLongerHolds(step number: Int, _ goal: String) -> String {
        Phrase(
            "Step \(number) has lost its points, until this holds again: ",
            "第 \(number) 步已失去得分，恢复以下目标后才会重新计分：")[language] + closed(goal)
    }

    package func holdsAgain(step number: Int) -> String {
        Phrase("Step \(number) holds again, and its points count.", "第 \(number) 步已恢复，重新计分。")[
            language]
    }

    package var solutionIsWithheld: String {
        Phrase(
            "Your teacher has not given out the solutions of this lab. Type `hint`, or go on with: skip anyway",
            "老师没有公开这个实验的解答。可以输入 `hint`，或用 skip anyway 跳过这一步")[language]
    }
}
