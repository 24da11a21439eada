/// The content of `class.json`: the class's state that survives a restart, apart from the learners' work.
struct ClassRecord: Codable, Equatable, Sendable {
    /// The version of the class folder's layout.
    static let currentVersion = 2

    var version = currentVersion
    /// The teacher's key.
    var key = ClassLogin.newKey()
    /// The join code. A class on loopback does not ask for it.
    var code = ClassLogin.newCode()
    /// The URL that learners used when the class was last started.
    var url: String?
    /// The certificate for each address that was given with `--listen`.
    var certificates: [String: ClassCertificate] = [:]
    /// The teacher's latest announcement and chosen lab, kept for learners who join later.
    var announcement = ""
    var lab: LabKey?
    var exam: ClassExam?
    /// Nil until the teacher has closed the hand-ins of a lab.
    var closedLabs: [ClosedLab]?
    /// The class word, which together with a learner's name determines that learner's seed. Nil for default seeds.
    var seedWord: String?
    /// The seats, in the order in which they were first taken.
    var seats: [SeatRecord] = []
}

/// A lab whose hand-ins the teacher has closed.
struct ClosedLab: Codable, Equatable, Sendable {
    let lab: LabKey
    /// How many proofs each learner had saved when the hand-ins were closed. Later proofs are not collected.
    let proofCounts: [String: Int]
}

extension [ClosedLab] {
    /// Nil if the hand-ins of `lab` are open.
    subscript(lab lab: LabKey) -> ClosedLab? { first { $0.lab == lab } }
}

/// One learner's entry in a `ClassRecord`.
struct SeatRecord: Codable, Equatable, Sendable {
    /// The learner who may use the seat.
    enum Owner: Codable, Equatable, Sendable {
        /// The first learner who joins with the name.
        case firstClaimant
        /// The browser that holds this token. After the learner leaves, no browser holds the token.
        case browser(token: String)
        /// Nobody may use the seat until the teacher frees the name.
        case removed
    }

    /// How far the learner is in the open lab.
    struct Place: Codable, Equatable, Sendable {
        let lab: LabKey
        let step: Int
        let steps: Int
    }

    /// The learner's name, which is also the name of the learner's folders.
    let name: String
    var owner = Owner.firstClaimant
    /// With this code and the name, any browser can open the seat. Nil until the learner is shown a code.
    var personalCode: String?
    var place: Place?
    /// The lab that the teacher or the learner has chosen, if the session has not opened it yet.
    var dueLab: LabKey?

    var token: String? { if case .browser(let token) = owner { token } else { nil } }
}
