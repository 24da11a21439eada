import Transcript

/// Explains why the learner has not yet seen a required value or caused a required effect.
struct Shortfall {
    enum Cause {
        /// The goal refers to an object or field that does not exist in the cluster.
        case noValue(FieldReference)
        /// The goal can be reached only after an earlier goal, and the learner has not reached that
        /// earlier goal.
        case notDue
        /// The learner had reached the goal, but a later command has undone it or a required job
        /// has ended.
        case lapsed(FactSheet.Lapse)
        /// A command has had the required effect, but the command did not match the goal's `from:`
        /// lines.
        case otherSource
        /// No command has had the required effect, or no command has matched the goal's `from:`
        /// lines.
        case notDone
        /// The value has not appeared on the screen. `isAnswerable` is true if a command has
        /// returned the value, so that the learner may type it with `answer`.
        case notShown(isAnswerable: Bool)
    }

    let fact: Fact
    let cause: Cause
    /// How the last command that almost matched differed from the required effect.
    var nearEffect: EffectPattern.NearMiss?
    /// How the last command that almost matched differed from the goal's first `from:` line.
    var nearSource: EffectPattern.NearMiss?

    func gap(_ texts: Texts) -> Checklist.Gap {
        var gap = comparison(texts)
        switch cause {
        case .noValue(let field):
            gap.subject = NamedObject(field).map {
                $0.kind == "Pod" ? .runningPod($0) : .object($0)
            }
        case .lapsed(let lapse): gap.instead = texts.sentence(lapse)
        case .otherSource: gap.instead = nearSource.flatMap(texts.sentence)
        case .notDone:
            let near = fact.isEffect ? nearEffect : nearSource
            gap.instead = near.flatMap(texts.sentence)
            // Name the required pod or host. Omit it if the learner's command already ran there and
            // differed only in another field.
            if near.map({ [.pod, .container, .from].contains($0.wanted.field) }) != false {
                gap.subject = fact.place.map { .place($0) }
            }
        case .notDue, .notShown: break
        }
        gap.comparison = gap.instead ?? (fact.isEffect ? texts.noSuchCommand : texts.noSuchOutput)
        return gap
    }

    /// Returns the "expected" and "found" texts that `check --all` shows for this goal.
    private func comparison(_ texts: Texts) -> Checklist.Gap {
        let source = fact.sources.first.map {
            texts.effect($0, missing: nearSource?.wanted, isExample: fact.sources.count > 1)
        }
        let effect = fact.effect.map {
            texts.effect($0, missing: nearEffect?.wanted, isExample: fact.signs.count > 1)
        }
        let expected = effect ?? source.map(texts.shownOutput(of:)) ?? texts.shownOutput
        switch cause {
        case .noValue(let field):
            return .init(expected: effect ?? texts.shownOutput, found: texts.noValue(field))
        case .notDue: return .init(expected: texts.goalsAboveFirst, found: texts.goalAboveIsOpen)
        case .lapsed(let lapse): return .init(expected: expected, found: texts.lapsed(by: lapse))
        case .otherSource:
            return .init(
                expected: texts.effect(expected, causedBy: source ?? ""),
                found: nearSource.map(texts.nearMiss) ?? texts.otherCause)
        case .notDone:
            return .init(
                expected: expected,
                found: (fact.isEffect ? nearEffect : nearSource).map(texts.nearMiss)
                    ?? texts.noSuchEffect(isOrdered: fact.isOrdered))
        case .notShown(let isAnswerable):
            return .init(
                expected: expected, found: texts.notInOutput,
                remedy: isAnswerable ? texts.mayAnswer : nil)
        }
    }
}
