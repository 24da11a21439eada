/// What a class keeps over a restart, apart from the learners' work: the content of `class.json`.
struct ClassRecord: Codable, Equatable, Sendable {
    /// The layout of the class folder.
    static let currentVersion = 2

    var version = currentVersion
    /// The teacher's key.
    var key = ClassLogin.newKey()
    /// The join code. A class on loopback does not ask for it.
    var code = ClassLogin.newCode()
    /// The learners' address at the last start.
    var url: String?
    /// The certificate for each address that was given with `--listen`.
    var certificates: [String: ClassCertificate] = [:]
    /// The teacher's last message and last lab, for those who come later.
    var announcement = ""
    var lab: LabKey?
    var exam: ClassExam?
    /// Nil until the teacher has closed the hand-ins of a lab.
    var closedLabs: [ClosedLab]?
    /// The class word, which with a learner's name determines that learner's seed. Nil if all use the default seeds.
    var seedWord: String?
    /// The seats, in the order in which they were first taken.
    var seats: [SeatRecord] = []
}

/// A lab whose hand-ins the teacher has closed.
struct ClosedLab: Codable, Equatable, Sendable {
    let lab: LabKey
    /// How many proofs each learner had saved at closing time. Only those can still be collected.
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
        /// The browser that has this token. After the learner has left, no browser has it.
        case browser(token: String)
        /// Nobody, until the teacher frees the name.
        case removed
    }

    /// How far the learner is in the open lab.
    struct Place: Codable, Equatable, Sendable {
        let lab: LabKey
        let step: Int
        let steps: Int
    }

    /// Also the name of the learner's folders.
    let name: String
    var owner = Owner.firstClaimant
    /// The code that, with the name, opens the seat in any browser. Nil until the learner is shown one.
    var personalCode: String?
    var place: Place?
    /// A lab that the teacher or the learner has chosen, and that the session has not opened yet.
    var dueLab: LabKey?

    var token: String? { if case .browser(let token) = owner { token } else { nil } }
}
