/// Draws a new randomized election timeout for each election, to resolve split votes (Raft §5.2).
///
/// The same seed gives the same elections. Source: S. Vigna, splitmix64.
struct ElectionTimeouts: Sendable {
    private var state: UInt64

    init(seed: UInt64) { state = seed }

    /// Draws a timeout of at least `ticks` ticks and less than twice that.
    mutating func draw(_ ticks: Int) -> Int {
        state &+= 0x9e37_79b9_7f4a_7c15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xbf58_476d_1ce4_e5b9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94d0_49bb_1331_11eb
        return ticks + Int((mixed ^ (mixed >> 31)) % UInt64(max(ticks, 1)))
    }
}
