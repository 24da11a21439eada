import SavedWork

/// Who gets which seat, and which lab it opens.
///
/// **Invariants**
/// 1. A seat that has a token opens only for that token, or for its personal code. Leaving, that code
///    and the teacher each make the token worthless.
/// 2. No entry is ever deleted, so a name never leads to another learner's work by accident.
/// 3. No new name differs from a known one only in case.
/// 4. A name with other accents may be another learner's, so it opens a seat only with that seat's token or code.
extension ClassRecord {
    subscript(name: String) -> SeatRecord? { seats.first { $0.name == name } }

    /// The seat of the first of a browser's `tokens` that belongs to this class.
    func seat(for tokens: [String]) -> SeatRecord? {
        tokens.lazy.compactMap { token in seats.first { $0.opens(for: token) } }.first
    }

    /// The seat of a name in any case, and with or without its accents.
    func seat(called name: String) -> SeatRecord? {
        // A folder of learners can have both `Ff` and `ff`, or `José` and `Jose`. Each is then found by its spelling.
        let plain = LearnerName.withoutAccents(name.lowercased())
        return seat(spelled: name)
            ?? seats.first { LearnerName.withoutAccents($0.name.lowercased()) == plain }
    }

    /// The seat of a name in any case, with these very accents.
    private func seat(spelled name: String) -> SeatRecord? {
        self[name] ?? seats.first { $0.name.lowercased() == name.lowercased() }
    }

    /// Gives a taken seat a token that no browser has yet, and returns it.
    @discardableResult
    mutating func renewToken(of name: String) -> String {
        let token = ClassLogin.newKey()
        change(name) { if $0.token != nil { $0.owner = .browser(token: token) } }
        return token
    }

    /// Gives the seat called `name`, or a new one, to a browser that has `tokens`.
    ///
    /// With `isNew`, the learner has said that a seat whose name has other accents is somebody else's.
    ///
    /// - Throws: If the seat is another browser's, has other accents, or its learner was removed.
    mutating func claim(_ name: String, tokens: [String] = [], isNew: Bool = false) throws(Refusal)
        -> SeatRecord
    {
        let known = isNew ? seat(spelled: name) : seat(called: name)
        if let known, seat(spelled: name) == nil, !tokens.contains(where: known.opens) {
            var refusal = Refusal(
                "A seat is called “\(known.name)”, with other accents than “\(name)”. If it is yours, join with that name. "
                    + "If you are another learner, press “Join as a new learner”.",
                "已有一个座位叫“\(known.name)”，与“\(name)”只有附加符号不同。如果它是你的，请用那个名字加入。如果你是另一位学员，请点“作为新学员加入”。"
            )
            refusal.namesake = known.name
            throw refusal
        }
        var seat = known ?? SeatRecord(name: name, dueLab: lab)
        switch seat.owner {
        case .firstClaimant:
            seat.owner = .browser(token: ClassLogin.newKey())
            seat.personalCode = nil
        case .browser where tokens.contains(where: seat.opens): break
        case .browser, .removed:
            throw Refusal(
                "That name is taken. If the seat is yours, type your personal code, or ask your teacher to free it. "
                    + "If another learner has your name, add something to yours, such as an initial.",
                "这个名字已被使用。如果它是你的，请输入个人码，或请老师释放这个名字。如果另一位学员与你同名，请在名字后加上区别，例如学号。"
            )
        }
        if known == nil { seats.append(seat) } else { change(seat.name) { $0 = seat } }
        return seat
    }

    /// Adds a seat for each name that has none. It goes to its first claimant.
    mutating func adopt(_ names: [String]) {
        for name in names where self[name] == nil {
            seats.append(SeatRecord(name: name, dueLab: lab))
        }
    }

    /// Makes `lab` due at every seat, and at those that are taken later.
    mutating func openForAll(_ lab: LabKey) {
        self.lab = lab
        for index in seats.indices { seats[index].dueLab = lab }
    }

    /// Notes where a session says that it is; nil is the learner's own cluster.
    mutating func note(_ place: SeatRecord.Place?, of name: String) {
        change(name) {
            $0.place = place
            if $0.dueLab == place?.lab { $0.dueLab = nil }
        }
    }

    mutating func change(_ name: String, _ body: (inout SeatRecord) -> Void) {
        if let index = seats.firstIndex(where: { $0.name == name }) { body(&seats[index]) }
    }
}

extension SeatRecord {
    fileprivate func opens(for given: String) -> Bool {
        token.map { ClassLogin.matches(given, $0) } ?? false
    }
}
