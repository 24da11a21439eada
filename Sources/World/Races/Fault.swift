import Phrases

/// A kind of move that simulates a failure. The raw value is the WORD in `step ACTOR WORD`.
enum Fault: String, CaseIterable, Sendable, Codable {
    case crash, refuse, lose, drop, expire

    /// The puzzle file's key for the maximum number of faults of this kind in one order.
    var key: String {
        switch self {
        case .crash: "crashes"
        case .refuse: "refusals"
        case .lose: "lostAnswers"
        case .drop: "lostRequests"
        case .expire: "expiredWatches"
        }
    }

    var text: Phrase {
        switch self {
        case .crash: Phrase("a crash", "崩溃")
        case .refuse: Phrase("a refused write", "写入被拒绝")
        case .lose: Phrase("a lost answer", "响应丢失")
        case .drop: Phrase("a lost request", "请求丢失")
        case .expire: Phrase("an expired watch", "监听过期")
        }
    }
}
