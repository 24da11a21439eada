import Session
import Simulation
import Transcript

extension FactSheet {
    /// The learner's progress toward one fact, which is a goal to see a value or to cause an
    /// effect.
    ///
    /// A value counts once two things have happened. First, a program that matches the goal's
    /// `from:` lines has returned the value. Second, the learner has seen the value or typed it
    /// with `answer`. This may take one command or several:
    ///
    /// ```
    /// kubectl get secret db -o yaml       returns the value, in base64
    /// echo amFzbWluZQ== | base64 -d       shows the value on the screen
    /// ```
    struct Entry {
        let fact: Fact
        var isOpen = true
        /// Why the learner must reach this goal again after having reached it; nil if that is not
        /// the case.
        private(set) var lapse: Lapse?
        /// The IDs of the program runs that matched one of the goal's `from:` lines; nil until a
        /// command has matched.
        private(set) var askedRuns: Set<Int>?
        /// The IDs of the program runs that matched a `from:` line before the goal could count.
        /// Their output can still be used, because the programs are still running, or a file or
        /// variable holds the output.
        private var savedRuns: Set<Int> = []
        /// The expected values that a program has returned, even if the screen did not show them.
        /// Each value is split into words.
        private var received: Set<[String]> = []
        /// Whether the learner could have derived the value from an output that did not contain the
        /// value literally, for example by counting lines.
        private var mayHaveReceived = false
        /// The expected value, as written in the lab, if that value has appeared in an output that
        /// is longer than a screen.
        private(set) var valueInLongOutput: String?
        /// Whether Kubarium has asked the learner to type `valueInLongOutput` with `answer`.
        var hasAskedForAnswer = false
        /// The IDs of the program runs that have caused the required effect. Used only if the goal
        /// also has `from:` lines.
        private(set) var causingRuns: Set<Int>?
        /// The IDs of the program runs that reached the goal, if the goal has the condition `running=true`.
        /// When all these programs have ended, the learner must reach the goal again.
        private(set) var jobs: Set<Int>?
        /// How the latest near miss differed from the required effect. A near miss is a command that almost
        /// matched. `nearSource` holds the corresponding difference from the first `from:` line.
        var nearEffect: EffectPattern.NearMiss?
        var nearSource: EffectPattern.NearMiss?

        /// The result of checking one command against the goal.
        enum Outcome {
            /// The goal is reached. `place` is the index of the matching effect among the command's
            /// effects. If an output reached the goal, `place` is the first index that was
            /// searched.
            case reached(place: Int, FoundValue?)
            /// The value has appeared for the first time in an output that is longer than a screen.
            case inLongOutput
            /// The screen shows the goal's text only because the learner has typed that text.
            case typed
            case nothing
        }

        init(_ fact: Fact) { self.fact = fact }

        /// Whether a program has returned the expected value, even if the screen has not shown the
        /// value.
        var isReceived: Bool { !received.isEmpty }

        /// Whether the learner can now reach the goal by typing the right value with `answer`.
        var isAnswerable: Bool { isOpen && !fact.values.isEmpty && (isReceived || mayHaveReceived) }

        /// The IDs of the program runs whose output may supply the expected value.
        private var sourceRuns: Set<Int> { (askedRuns ?? []).union(savedRuns) }

        /// Marks the goal as not reached, and resets all progress except `savedRuns`.
        mutating func reopen(by lapse: Lapse) {
            let savedRuns = savedRuns
            self = Entry(fact)
            self.savedRuns = savedRuns
            self.lapse = lapse
        }

        /// Remembers which programs of `execution` match a `from:` line. The command ran
        /// before this goal could count, but the learner may use its output later.
        ///
        /// If the goal is ordered or requires an effect, only a program that is still running is
        /// remembered, such as `kubectl logs -f`.
        mutating func recall(_ execution: CommandExecution, in view: any ClusterView) {
            let needsLiveRun = fact.isOrdered || fact.isEffect
            guard !needsLiveRun || !execution.record.liveRuns.isEmpty else { return }
            for source in fact.sources {
                let places = source.match(execution.record, in: view).places
                let runs = execution.answers(at: places, to: source)
                savedRuns.formUnion(
                    runs.filter { !needsLiveRun || execution.record.liveRuns.contains($0) })
            }
        }

        /// Checks the goal against the output and the effects of `execution`. Only effects with an
        /// index in `within` are considered.
        mutating func see(
            _ execution: CommandExecution, within: Range<Int>, asksForAnswers: Bool,
            _ typed: TypedText,
            in view: any ClusterView
        ) -> Outcome {
            noteSources(in: execution, within: within, view)
            noteReply(in: execution, typed, view)
            var outcome = Outcome.nothing
            for sign in fact.signs {
                let own: Outcome
                switch sign {
                case .did(let pattern):
                    let place = place(of: pattern, in: execution, within: within, view)
                    own = place.map { .reached(place: $0, nil) } ?? .nothing
                case .seen(let text) where fact.sources.isEmpty:
                    own = look(forWords: text, in: execution, at: within.lowerBound, typed, view)
                case .seen(let text):
                    own = look(
                        for: text, isFind: false, in: execution, at: within.lowerBound,
                        asksForAnswers,
                        view)
                case .find(let text):
                    own = look(
                        for: text, isFind: true, in: execution, at: within.lowerBound,
                        asksForAnswers,
                        view)
                }
                if case .reached = own { return own }
                if case .nothing = outcome { outcome = own }
            }
            return outcome
        }

        // MARK: - Values

        private mutating func noteSources(
            in execution: CommandExecution, within: Range<Int>, _ view: any ClusterView
        ) {
            if fact.sources.isEmpty, execution.hasLooked { askedRuns = [] }
            var runs: Set<Int> = []
            if fact.sources.contains(where: \.isPlainRequest) {
                runs.formUnion(execution.insights.flatMap(execution.record.runs(with:)))
            }
            for source in fact.sources {
                let match = source.match(execution.record, within: within, in: view)
                if source == fact.sources.first { nearSource = match.nearMiss(after: nearSource) }
                runs.formUnion(execution.answers(at: match.places, to: source))
            }
            if !runs.isEmpty { askedRuns = runs.union(askedRuns ?? []) }
        }

        private mutating func noteReply(
            in execution: CommandExecution, _ typed: TypedText, _ view: any ClusterView
        ) {
            guard askedRuns != nil || !savedRuns.isEmpty else { return }
            let texts = fact.sources.isEmpty ? fact.values : fact.signs.compactMap(\.shown)
            let values = texts.compactMap { Fact.words(of: $0, in: view) }
            if values.isEmpty { return }
            let reply = Reply(
                for: fact, with: values, from: fact.sources.isEmpty ? nil : sourceRuns,
                in: execution,
                view)
            for value in values where !received.contains(value) {
                if askedRuns != nil, !mayHaveReceived { mayHaveReceived = reply.mayHave(value) }
                // If the goal has no `from:` line, the value may come from any file into which the
                // learner has not typed it.
                let isOwnText =
                    fact.sources.isEmpty && !execution.record.hasUsedNetwork
                    && typed.explains(value, execution.input, execution.record)
                if reply.has(value), !isOwnText { received.insert(value) }
            }
        }

        /// Searches the command's output for the expected value `text`. The value counts only if a
        /// program has returned it (`received`), and not if the learner has merely typed it.
        private mutating func look(
            for text: String, isFind: Bool, in execution: CommandExecution, at place: Int,
            _ asksForAnswers: Bool,
            _ view: any ClusterView
        ) -> Outcome {
            guard let value = Fact.words(of: text, in: view) else { return .nothing }
            if execution.hasAwaited(value, in: sourceRuns) { return .reached(place: place, nil) }
            guard received.contains(value) else {
                return execution.repeatsInput(value) ? .typed : .nothing
            }
            let isShown = execution.shows(value)
            guard isFind else { return isShown ? .reached(place: place, nil) : .nothing }
            let hasRival = fact.rivals.compactMap { Fact.words(of: $0, in: view) }.contains {
                execution.shows($0)
            }
            let needsPicking = isShown && (hasRival || FoundValue.isLong(execution.output))
            // Treat a file in an editor like a long output, because Kubarium does not know which
            // part of the file the editor has shown.
            guard needsPicking || execution.hasEditorRead(value) else {
                guard isShown else { return .nothing }
                return .reached(place: place, .quoting(value, of: fact, in: execution.output, view))
            }
            guard asksForAnswers else { return .reached(place: place, nil) }
            valueInLongOutput = text
            return exchange(&hasAskedForAnswer, with: true) ? .nothing : .inLongOutput
        }

        /// For a goal without a `from:` line, searches the command's output for the expected text.
        /// The text is ignored if it only repeats what the learner has typed.
        private func look(
            forWords text: String, in execution: CommandExecution, at place: Int,
            _ typed: TypedText, _ view: any ClusterView
        ) -> Outcome {
            guard !execution.output.isEmpty, let words = Fact.words(of: text, in: view) else {
                return .nothing
            }
            func shows(_ lines: [String]) -> Bool { Fact.shows(wrapped: lines, words) }
            let isInPart =
                execution.record.parts.count > 1
                && execution.record.parts.contains { !$0.origin.isInvented && shows($0.lines) }
            guard isInPart || shows(execution.output) else { return .nothing }
            let isObserved = isInPart || shows(execution.record.observedLines(of: execution.output))
            return isObserved && !typed.explains(words, execution.input, execution.record)
                ? .reached(place: place, nil) : .typed
        }

        // MARK: - Effects

        /// Returns the index of the command's effect that matches `pattern` and reaches the goal;
        /// nil if there is no such effect.
        private mutating func place(
            of pattern: EffectPattern, in execution: CommandExecution, within: Range<Int>,
            _ view: any ClusterView
        ) -> Int? {
            let match = pattern.match(execution.record, within: within, in: view)
            if pattern == fact.effect { nearEffect = match.nearMiss(after: nearEffect) }
            let runs = Set(
                match.places.flatMap { execution.record.runs(with: execution.record.sequence[$0]) })
            guard fact.isEffect, !fact.sources.isEmpty else {
                if pattern.demandsRunning, !match.places.isEmpty { jobs = runs }
                return match.places.first
            }
            if !match.places.isEmpty { causingRuns = runs.union(causingRuns ?? []) }
            // Also consider the program runs of earlier commands. A background job may cause the
            // required effect during one command, and match the `from:` line only during a later
            // command.
            let fitting = sourceRuns.intersection(causingRuns ?? [])
            if fitting.isEmpty { return nil }
            if fact.sources.allSatisfy(\.demandsRunning) {
                if fitting.isDisjoint(with: execution.record.liveRuns) { return nil }
                jobs = fitting
            }
            return match.places.first ?? within.lowerBound
        }
    }
}

extension EffectPattern.Match {
    /// Returns the near miss to report to the learner: either this match's `nearMiss` or `earlier`.
    fileprivate func nearMiss(after earlier: EffectPattern.NearMiss?) -> EffectPattern.NearMiss? {
        places.isEmpty ? nearMiss?.after(earlier) ?? earlier : earlier
    }
}
