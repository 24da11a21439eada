import Session

/// The class limits that no command-line option can change.
enum Defaults {
    /// The interval in milliseconds at which the learners' processes are measured.
    static let tickMillis: Int64 = 250
    /// The fraction of one processor that a learner may use continuously.
    static let processorShare = 0.1
    /// How many bytes of `output` messages are resent to a page after a reload.
    static let screenBytes = 400_000
    /// The most bytes that a terminal may print in one tick.
    static let outputBytes = 64_000
    /// How many bytes of a session's scene history are kept for the page.
    static let pictureBytes = 4 << 20
    /// A slow browser is disconnected when more than this many bytes are waiting to be sent to it.
    static let backlogBytes = 8 << 20
    /// The largest message from a browser, in bytes.
    static let messageBytes = 64 << 10
    /// The longest answer in a poll, in bytes.
    static let voteBytes = 600
    /// How many bytes of input may be queued for a busy session.
    static let inputBytes = 2 << 20
    /// The largest upload in bytes, which is the size of the largest proof in Base64.
    static let uploadBytes = (Session.Defaults.proofBytes + 2) / 3 * 4
    /// The interval in seconds at which the class retries failed saves.
    static let retrySeconds = 5
    /// How long, in seconds, the teacher can still give more time after the last learner's time has ended.
    static let reportDelaySeconds = 180
    /// The most minutes that a learner can be given at once.
    static let extraMinutes = 1440
    /// The maximum number of seat tokens from one browser, which may hold tokens for several classes and learners.
    static let tokens = 40
    /// At start-up, the server replaces a certificate that expires within this time.
    static let certificateMargin = Duration.seconds(14 * 24 * 3600)
    /// The most wrong codes or keys that one address may try in a minute.
    static let wrongTries = 10
    /// The most open connections from one address.
    static let connections = 300
    /// The most browser tabs of one learner.
    static let tabs = 4
    /// How many seconds a connection may stay open without joining the class.
    static let strangerSeconds: Int64 = 30
    /// A learner counts as stuck after this many minutes at one step.
    static let stuckMinutes = 5
    /// A learner counts as stuck after this many failed commands in one step.
    static let stuckFailures = 3
}
