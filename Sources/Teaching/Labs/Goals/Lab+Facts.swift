import Transcript

/// The facts that a learner must see in a step of a lab with goals.
extension Lab {
    /// The facts that the step names; else those of its section in the transcript.
    ///
    /// ```
    /// === source
    /// [root@server4-master ~]$ kubectl get po downward -o jsonpath='{.status.hostIP}'
    /// ${pod/downward .status.hostIP}                 the fact
    /// ```
    /// A section without a reference has its lines as facts, unless the step has a state to reach:
    /// then the commands are means.
    package func facts(of step: Step) -> [Fact] {
        if !step.facts.isEmpty || step.isJudgedOnRequest || step.hasNamedGoals { return step.facts }
        let shown = section(of: step).commands.filter { !$0.isEditor && !$0.isOwn }
        let lines = shown.flatMap(\.output).filter { $0 != "..." }
        let references = FieldReference.references(in: lines)
        if !references.isEmpty { return references.map { Fact(Hole($0).source) } }
        if !step.states.isEmpty { return [] }
        var seen: Set<String> = []
        return lines.filter { seen.insert($0).inserted && $0.contains(where: \.isLetter) }
            .map { Fact($0) }
    }
}
