import Encoding
import SavedWork

/// Describes the learners on a class list, and finds the learner to whom a file belongs.
extension Roster {
    struct Member: Sendable {
        /// The learner's name in reports. If two learners share a name, an id or a line number
        /// follows in parentheses.
        var label: String
        /// The ways in which a file may identify this learner: the full name in either order (first
        /// name first, or last name first), and the learner's ids, logins and email addresses.
        let spellings: [String]
        /// The digits in each of the learner's ids, such as `12345` for `s12345`.
        let digits: [String]
        /// The numbers in the learner's row that are long enough to be student numbers.
        let longNumbers: Set<String>
        /// The number that Moodle or Canvas puts into the names of the learner's files.
        let number: Upload.Number?
        /// The name of the learner's group. Nil if the list has no column for groups.
        let group: String?
        let seed: UInt64?
        let row: CSVTable.Row

        var keys: Set<String> { Set(spellings.flatMap(LearnerName.keys)) }
    }

    enum Owner {
        case learner(Member)
        /// The file name has this learner's Moodle number, but a different learner name.
        case numberWithOtherName(Member)
        case group([Member])
        /// The file matches no learner, or several learners. `fitting` lists the matching learners.
        case unknown(fitting: [Member])

        init(_ fitting: [Member]) {
            self = fitting.count == 1 ? .learner(fitting[0]) : .unknown(fitting: fitting)
        }
    }

    /// Finds the learner or group to whom a file belongs. The first rule that applies decides.
    ///
    /// 1. A learner has both the file's `name` and its Moodle or Canvas number.
    /// 2. A group has the file's `name`.
    /// 3. The class list has numbers from the file's platform. Then only the number decides.
    /// 4. Three clues are compared with the list: a student number in `path`, `nameInProof`, and
    ///    `name`. A clue that fits nobody is ignored. If the clues fit different learners, the
    ///    owner is unknown.
    func owner(path: String, name: String, nameInProof: String?, upload: Upload?) -> Owner {
        let named = members(called: name)
        let numbered = members.filter { $0.number != nil && $0.number == upload?.number }
        let both = named.filter { $0.number != nil && $0.number == upload?.number }
        if !both.isEmpty { return Owner(both) }

        let ownGroup = members(ofGroup: name)
        let copiedFor = numbered.first { Self.isGroupCopy(called: name, for: $0) }
        let group = ownGroup.isEmpty ? members(ofGroup: copiedFor?.group ?? "") : ownGroup
        if !group.isEmpty {
            let isUnique = Set(group.map(\.group)).count == 1 && (named.isEmpty || upload != nil)
            return isUnique ? .group(group) : .unknown(fitting: group + named)
        }

        if let upload, upload.number != nil,
            members.contains(where: { $0.number?.platform == upload.platform })
        {
            guard upload.platform == .moodle, !upload.isAnonymous else { return Owner(numbered) }
            // Return no learner if the roster has groups. In a Moodle group assignment, the number
            // in a file's name identifies the group.
            if members.contains(where: { $0.group != nil }) { return .unknown(fitting: []) }
            return numbered.count == 1 ? .numberWithOtherName(numbered[0]) : Owner(numbered)
        }

        let byFileName = [name, LearnerName.withoutCounter(name)].lazy.map(members(partlyCalled:))
        let clues = [
            members(numberedIn: path), nameInProof.map(members(partlyCalled:)) ?? [],
            upload == nil ? byFileName.first { !$0.isEmpty } ?? [] : named,
        ].filter { !$0.isEmpty }.map { Set($0.map(\.label)) }
        let fitting = members.filter { member in clues.contains { $0.contains(member.label) } }
        let agreed = fitting.filter { member in clues.allSatisfy { $0.contains(member.label) } }
        return Owner(agreed.isEmpty ? fitting : agreed)
    }

    /// Returns the learners whose full name or id is `name`. An exact match of a learner's label
    /// wins. Otherwise case, accents and punctuation are ignored.
    func members(called name: String) -> [Member] {
        let exact = members.filter { $0.label == name }
        guard exact.isEmpty else { return exact }
        let indices = LearnerName.keys(of: name).flatMap { indicesByKey[$0] ?? [] }
        return Set(indices).sorted().map { members[$0] }
    }

    /// Returns the learners whose full name is `name`. If there are none, returns those whose name
    /// contains all words of `name`, so `bob` finds `Bob Stone`.
    func members(partlyCalled name: String) -> [Member] {
        let whole = members(called: name)
        return whole.isEmpty
            ? members.filter { LearnerName.isPart(name, of: $0.spellings[0]) } : whole
    }

    /// Returns the learners whose student number occurs in `path`. A number that several learners
    /// share, such as a year, is ignored.
    private func members(numberedIn path: String) -> [Member] {
        Self.longNumbers(in: path).flatMap { number in
            let owners = members.filter { $0.longNumbers.contains(number) }
            return owners.count == 1 ? owners : []
        }
    }

    /// Returns the numbers in `text` that have at least four digits, and so may be student numbers.
    /// A shorter number is usually the number of a lab, a row or an attempt.
    static func longNumbers(in text: String) -> [String] {
        text.split { !$0.isASCII || !$0.isNumber }.filter { $0.count >= 4 }.map(String.init)
    }

    /// Whether `name` has the form `GROUP-MEMBER` for `member`. Some versions of Moodle give each
    /// member of a group a copy of the group's file under such a name.
    private static func isGroupCopy(called name: String, for member: Member) -> Bool {
        guard let group = member.group.map({ inFileName($0) + "-" }), name.hasPrefix(group)
        else { return false }
        let rest = String(name.dropFirst(group.count))
        return member.keys.contains(LearnerName.key(rest)) || MoodleWords.isParticipant(rest)
    }

    private static func inFileName(_ name: String) -> String { name.replacing("_", with: " ") }

    /// Returns the members of the group called `name`. If no group has exactly that name, the
    /// search ignores case, accents and punctuation.
    private func members(ofGroup name: String) -> [Member] {
        let key = LearnerName.key(name)
        let alike = members.filter { !key.isEmpty && $0.group.map(LearnerName.key) == key }
        let exact = alike.filter { $0.group.map(Self.inFileName) == Self.inFileName(name) }
        return exact.isEmpty ? alike : exact
    }
}
