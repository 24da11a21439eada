import Session

/// The limits of a class that have no option.
enum Defaults {
    /// How often the learners' processes are measured. Unit: milliseconds.
    static let tickMillis: Int64 = 250
    /// The fraction of one processor that a learner may use continuously.
    static let processorShare = 0.1
    /// How many bytes of `output` messages the page gets again after a reload.
    static let screenBytes = 400_000
    /// The most bytes that a terminal may print in one tick.
    static let outputBytes = 64_000
    /// How much of a session's scene history is kept for the page. Unit: bytes.
    static let pictureBytes = 4 << 20
    /// How much unsent data a slow browser may have before it is disconnected. Unit: bytes.
    static let backlogBytes = 8 << 20
    /// The largest message from a browser. Unit: bytes.
    static let messageBytes = 64 << 10
    /// The longest answer in a poll. Unit: bytes.
    static let voteBytes = 600
    /// How much input may wait for a session that is busy. Unit: bytes.
    static let inputBytes = 2 << 20
    /// The largest upload: a proof of the largest size in Base64. Unit: bytes.
    static let uploadBytes = (Session.Defaults.proofBytes + 2) / 3 * 4
    /// How often the class tries again to write what it could not save. Unit: seconds.
    static let retrySeconds = 5
    /// How long after the last learner's end the teacher can still give more time. Unit: seconds.
    static let reportDelaySeconds = 180
    /// The most minutes that a learner can be given at once.
    static let extraMinutes = 1440
    /// The most seat tokens that one browser may send, for several classes and learners.
    static let tokens = 40
    /// A certificate that expires sooner than this is replaced at the start.
    static let certificateMargin = Duration.seconds(14 * 24 * 3600)
    /// Wrong codes or keys from one address in a minute.
    static let wrongTries = 10
    /// The most open connections from one address.
    static let connections = 300
    /// The most browser tabs of one learner.
    static let tabs = 4
    /// How long a connection may stay without having joined. Unit: seconds.
    static let strangerSeconds: Int64 = 30
    /// A learner counts as stuck after this many minutes at one step.
    static let stuckMinutes = 5
    /// A learner counts as stuck after this many failed commands in one step.
    static let stuckFailures = 3
}
