import Labs
import Simulation

/// A progress bar for a clock jump that takes noticeable real time, such as `clock advance 19h`.
///
/// ```
/// ## [########............] 42 %; Ctrl-C stops here
/// ```
struct JumpBar {
    private let start: SimulatedInstant
    let end: SimulatedInstant
    /// The real time at which the bar is drawn next.
    private var due: ContinuousClock.Instant

    private static let width = 20

    init(from start: SimulatedInstant, to end: SimulatedInstant, at wall: ContinuousClock.Instant) {
        self.start = start
        self.end = end
        due = wall.advanced(by: .seconds(1))
    }

    /// Returns the bar for the cluster's time `now`, or nil if it is too early to draw the bar again.
    mutating func line(for now: SimulatedInstant, at wall: ContinuousClock.Instant, _ texts: Texts)
        -> String?
    {
        guard wall >= due else { return nil }
        due = wall.advanced(by: .milliseconds(250))
        let all = max(start.duration(to: end).inSeconds, 1)
        let part = min(max(start.duration(to: now).inSeconds / all, 0), 1)
        let full = Int(part * Double(Self.width))
        let bar =
            String(repeating: "#", count: full) + String(repeating: ".", count: Self.width - full)
        return "\(Texts.mark)[\(bar)] \(texts.jump(percent: Int(part * 100)))"
    }
}
