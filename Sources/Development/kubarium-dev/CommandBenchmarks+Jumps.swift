import Benchmarks

/// Benchmarks of `clock advance`.
extension CommandBenchmarks {
    var jumps: [Benchmark] {
        func pod(_ rest: String) -> String { "kubectl run p \(rest)\nsleep 5\n" }
        let crashing = pod("--image=busybox -- false")
        let monitoring = String(repeating: "skip\n", count: 9)
        return [
            jump("a day", "24h"),
            jump("a year", "8760h"),
            jump("a day of the profile ha", "24h", in: ["prompt", "--profile", "ha"]),
            jump("a day of lab 23", "24h", in: ["run", "23"]),
            jump("a day of lab 29, with its client", "24h", in: ["run", "29"], after: monitoring),
            jump(
                "a day of lab 29, without its client", "24h", in: ["run", "29"],
                after: monitoring + "kubectl delete pod client\n"),
            jump(
                "a minute with dd", "1m",
                after: pod("--image=busybox -- dd if=/dev/zero of=/dev/null")),
            jump(
                "a minute with a shell's loop", "1m",
                after: pod("--image=busybox -- sh -c 'while true; do :; done'")),
            jump("a day in ImagePullBackOff", "24h", after: pod("--image=ngimx")),
            jump("a day in CrashLoopBackOff", "24h", after: crashing),
            jump(
                "a day in CrashLoopBackOff with metrics-server", "24h",
                in: ["prompt", "--addons", "metrics-server"], after: crashing),
            jump(
                "a day with an hourly CronJob", "24h",
                after: "kubectl create cronjob c --image=busybox --schedule=@hourly -- date\n"),
        ]
    }

    /// Measures the extra real time that advancing the clock by `span` takes after `setUp`.
    private func jump(
        _ name: String, _ span: String, in command: [String] = ["prompt"], after setUp: String = ""
    ) -> Benchmark {
        @Sendable func time(_ command: [String], _ input: String) throws -> Duration {
            try Benchmark("", runs: 3, note: "") { try run(command + ["--no-state"], input: input) }
                .measure().median
        }
        return Benchmark("jump: " + name, aim: "5 starts") {
            let start = try time(["prompt"], "")
            let cost = max(
                .zero, try time(command, setUp + "clock advance \(span)\n") - time(command, setUp))
            return Measurement(median: cost, note: "\((cost / start * 10).rounded() / 10) starts")
        }
    }
}
