import SavedWork

/// The rules for assigning seats to learners, and for choosing the lab that a seat opens.
///
/// **Invariants**
/// 1. A seat that has a token opens only for that token, or for its personal code. The token becomes invalid
///    if the learner leaves, the code is used, or the teacher frees the seat or removes the learner.
/// 2. No entry is ever deleted, so a name never leads to another learner's work by accident.
/// 3. No new name differs from a known one only in case.
/// 4. A name with different accents may be another learner's, so it opens a seat only with that seat's token or code.
extension ClassRecord {
    subscript(name: String) -> SeatRecord? { seats.first { $0.name == name } }

    /// Returns the seat for the first of a browser's `tokens` that is valid in this class.
    func seat(for tokens: [String]) -> SeatRecord? {
        tokens.lazy.compactMap { token in seats.first { $0.opens(for: token) } }.first
    }

    /// Returns the seat called `name`, ignoring case and accents.
    func seat(called name: String) -> SeatRecord? {
        // Prefer an exact match, because seats may exist for both `Ff` and `ff`, or `José` and `Jose`.
        let plain = LearnerName.withoutAccents(name.lowercased())
        return seat(spelled: name)
            ?? seats.first { LearnerName.withoutAccents($0.name.lowercased()) == plain }
    }

    /// Returns the seat called `name`, ignoring case but not accents.
    private func seat(spelled name: String) -> SeatRecord? {
        self[name] ?? seats.first { $0.name.lowercased() == name.lowercased() }
    }

    /// Replaces the token of an occupied seat, and returns the new token.
    @discardableResult
    mutating func renewToken(of name: String) -> String {
        let token = ClassLogin.newKey()
        change(name) { if $0.token != nil { $0.owner = .browser(token: token) } }
        return token
    }

    /// Assigns the seat called `name`, or else a new seat, to the browser that has presented `tokens`.
    ///
    /// `isNew` means that the learner wants a new seat even if a seat's name differs only in accents.
    ///
    /// - Throws: If another browser has the seat, the seat's name has different accents, or its learner was removed.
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

    /// Adds a seat for each new name. The first learner who joins with that name gets the seat.
    mutating func adopt(_ names: [String]) {
        for name in names where self[name] == nil {
            seats.append(SeatRecord(name: name, dueLab: lab))
        }
    }

    /// Makes every seat open `lab` next, including seats that are added later.
    mutating func openForAll(_ lab: LabKey) {
        self.lab = lab
        for index in seats.indices { seats[index].dueLab = lab }
    }

    /// Records the lab and step that the learner's session reports. Nil means that no lab is open.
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
