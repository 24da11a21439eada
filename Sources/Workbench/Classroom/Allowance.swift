import Phrases

/// Enforces the limits on the memory and processor time of a learner's process.
///
/// Processor time above `Defaults.processorShare` adds to a debt, and idle time reduces that debt. When the debt
/// reaches the limit, the running command is interrupted. At twice the limit, the session ends.
struct Allowance {
    enum Action: Equatable { case interrupt(Phrase), end(Phrase) }

    private let limits: ClassSettings.Limits
    /// The process's total processor time at the last tick, in seconds.
    private var used = 0.0
    private var debt = 0.0

    init(_ limits: ClassSettings.Limits) { self.limits = limits }

    /// Checks the process's total processor time and its memory. Call this method once per tick.
    mutating func judge(seconds: Double, megabytes: Int) -> Action? {
        if megabytes > limits.megabytes {
            return .end(
                Phrase(
                    "Your session used more than its \(limits.megabytes) MB of memory and was ended.",
                    "你的会话使用的内存超过了 \(limits.megabytes) MB，已被结束。"))
        }
        let before = debt
        let limit = Double(limits.seconds)
        debt = max(
            0,
            debt + seconds - used - Defaults.processorShare * Double(Defaults.tickMillis) / 1000
        )
        used = seconds
        if debt > 2 * limit {
            return .end(
                Phrase(
                    "Your cluster kept the processor busy, so your session was ended.",
                    "你的集群一直占用处理器，所以会话已被结束。"))
        }
        return before <= limit && debt > limit
            ? .interrupt(
                Phrase(
                    "You have used your \(limits.seconds) seconds of processor time, so the command was stopped. Delete pods that keep the cluster busy.",
                    "你已用完 \(limits.seconds) 秒的处理器时间，所以命令被停止了。请删除让集群一直忙碌的 Pod。")
            ) : nil
    }
}
