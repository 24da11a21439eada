import API
import Testing

@testable import Scheduler

extension SchedulingCycleTests {
    private func configuration(_ profiles: String) throws -> SchedulerConfiguration {
        try SchedulerConfiguration(
            profiles: SchedulerConfiguration.fields(
                in:
                    "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
                    + "profiles: [\(profiles)]")["profiles"])
    }

    @Test(
        "a profile's plugins, weights and strategy determine the chosen node",
        arguments: [
            ("{}", "idle"),
            (
                "{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}],"
                    + " plugins: {score: {enabled: [{name: NodeResourcesFit, weight: 5}]}}}", "busy"
            ),
            ("{plugins: {score: {disabled: [{name: '*'}]}}}", "busy"),
            ("{plugins: {multiPoint: {disabled: [{name: TaintToleration}]}}}", "master"),
            (
                "{plugins: {multiPoint: {disabled: [{name: TaintToleration}]},"
                    + " filter: {enabled: [{name: TaintToleration}]}}}", "idle"
            ),
        ])
    func profiles(_ profile: String, _ expected: String) throws {
        var busy = node("busy")
        busy.add(pod("other", cpu: "2"))
        let cluster = Snapshot(nodes: [node("master", taint: "control-plane"), busy, node("idle")])
        let cycle = SchedulingCycle(try configuration(profile).profiles[0])
        guard case .node(let chosen, _) = cycle.decide(pod(cpu: "1"), in: cluster, draw: { _ in 0 })
        else {
            Issue.record("a node fits")
            return
        }
        #expect(chosen == expected)
    }

    /// All texts but the last two are those of kube-scheduler 1.34.
    @Test(
        "a wrong configuration is refused with its reason",
        arguments: [
            ("{plugins: {score: {enabled: [{name: Foo}]}}}", "ScorePlugin \"Foo\" does not exist"),
            ("{plugins: {score: {enabled: [{name: NodePorts}]}}}", "does not extend ScorePlugin"),
            (
                "{schedulerName: a}, {schedulerName: a}",
                "profiles[1].schedulerName: Duplicate value"
            ),
            ("{schedulerName: a}, {}", "profiles[1].schedulerName: Required value"),
            ("{schedulername: a}", "unknown field \"profiles[0].schedulername\""),
            (
                "{plugins: {multiPoint: {disabled: [{name: '*'}]}}}",
                "one queue sort plugin required"
            ),
            ("{plugins: {permit: {disabled: [{name: '*'}]}}}", "plugins.permit is not supported"),
            ("{pluginConfig: [{name: NodeAffinity, args: {a: 1}}]}", "a of NodeAffinity is not"),
        ])
    func refusals(_ profiles: String, _ reason: String) {
        let problem = #expect(throws: SchedulerConfiguration.Problem.self) {
            try configuration(profiles)
        }
        #expect(problem?.text.contains(reason) == true)
    }
}
